import { join } from "node:path";
import { PARTS } from "@gossip-glomers/challenges";
import { JAVASCRIPT_LANGUAGE } from "@gossip-glomers/javascript/runtimes/program";
import { createProject } from "@gossip-glomers/test-utils/create-project";
import { expect, it } from "vitest";
import { buildRealTimeCommand } from "./conclude.ts";

it("latencies are measured in real time by test, which remembers no --bin", () => {
  const part = PARTS.find(({ id }) => id === "3d");
  if (part === undefined) throw new Error("there is no part 3d");
  const directory = createProject({ "node.mjs": "#!/usr/bin/env node\n" });
  const subject = { kind: "module", file: "node.mjs", args: ["--tree"] } as const;
  const program = { subject, path: join(directory, "node.mjs"), language: JAVASCRIPT_LANGUAGE };
  const sharedArguments = { store: ["--store", "my runs"], args: [] };
  expect(buildRealTimeCommand(part, program, sharedArguments, directory)).toBe(
    `glomers test ${part.args} --store 'my runs' --bin node.mjs -- --tree`,
  );
});

it.each([
  { firstLine: "#!/usr/bin/env node", isOffered: true },
  { firstLine: "#!/usr/bin/env bun", isOffered: true },
  { firstLine: "export {};", isOffered: false },
])("real time is offered only if TypeScript starts itself: $firstLine", ({ firstLine, isOffered }) => {
  const part = PARTS.find(({ id }) => id === "3d");
  if (part === undefined) throw new Error("there is no part 3d");
  const directory = createProject({ "node.ts": `${firstLine}\n` });
  const subject = { kind: "module", file: "node.ts", args: [] } as const;
  const program = { subject, path: join(directory, "node.ts"), language: JAVASCRIPT_LANGUAGE };
  const command = buildRealTimeCommand(part, program, { store: [], args: [] }, directory);
  expect(command !== null).toBe(isOffered);
});
