import { expect, test } from "vitest";
import { resolveWorkspaceRanges } from "./workspace-ranges.ts";

const workspace = [
  { name: "protocol", version: "1.2.3" },
  { name: "kv-client", version: "0.4.0" },
];

test("workspace ranges of dependencies and peers become version ranges, and other ranges stay", () => {
  const manifest = {
    name: "kafka",
    version: "2.0.0",
    dependencies: { "kv-client": "workspace:^", commander: "^14.0.0" },
    peerDependencies: { protocol: "workspace:^" },
  };
  expect(resolveWorkspaceRanges(manifest, workspace)).toEqual({
    name: "kafka",
    version: "2.0.0",
    dependencies: { "kv-client": "^0.4.0", commander: "^14.0.0" },
    peerDependencies: { protocol: "^1.2.3" },
  });
});

test("a manifest without workspace ranges is returned as it is, so that its file is not rewritten", () => {
  const manifest = { name: "protocol", version: "1.2.3" };
  expect(resolveWorkspaceRanges(manifest, workspace)).toBe(manifest);
});
