import { createProject } from "@gossip-glomers/test-utils/create-project";
import { expect, it } from "vitest";
import { readBuildId, writeBuildId } from "./build-id.ts";

const BUNDLE = { "bin.js": "start();", "runner/start.py": "start()" };

function identify(files: { readonly [path: string]: string }): string | undefined {
  const folder = createProject(files);
  writeBuildId(folder);
  return readBuildId(folder);
}

it("a build has the same id in any folder, whatever later tasks and earlier builds have left there", () => {
  const leftovers = {
    "build-id.txt": "0123456789ab",
    "playground.html.br": "page",
    "templates/library/vendor/protocol/README.md": "manual",
    "runner/__pycache__/start.pyc": "cache",
  };
  expect(identify(BUNDLE)).toMatch(/^[0-9a-f]{12}$/);
  expect(identify({ ...BUNDLE, ...leftovers })).toBe(identify(BUNDLE));
});

it.each([
  ["other JavaScript", { ...BUNDLE, "bin.js": "check();" }],
  ["another runner for Python", { ...BUNDLE, "runner/start.py": "check()" }],
  ["a renamed file", { "bin.js": "start();", "runner/main.py": "start()" }],
])("a build with %s has another id", (_, files) => {
  expect(identify(files)).not.toBe(identify(BUNDLE));
});
