import { join } from "node:path";
import { PARTS } from "@gossip-glomers/challenges";
import { JAVASCRIPT_LANGUAGE } from "@gossip-glomers/javascript/runtimes/program";
import { createProject } from "@gossip-glomers/test-utils/create-project";
import { expect, it } from "vitest";
import { createRecordedOutput } from "../../terminal/recorded-output.fixture.ts";
import { listRealTimeCommand, stateVerdict } from "./conclude.ts";

it("latencies are measured in real time by test, which remembers no --bin", () => {
  const part = PARTS.find(({ id }) => id === "3d");
  if (part === undefined) throw new Error("there is no part 3d");
  const directory = createProject({ "node.mjs": "#!/usr/bin/env node\n" });
  const subject = { kind: "module", file: "node.mjs", args: ["--tree"] } as const;
  const program = { subject, path: join(directory, "node.mjs"), language: JAVASCRIPT_LANGUAGE };
  const sharedWords = { store: ["--store", "my runs"], args: [] };
  const context = { directory, output: createRecordedOutput() };
  expect(listRealTimeCommand(part, program, sharedWords, context)).toEqual([
    `  glomers test ${part.args} --store 'my runs' --bin node.mjs -- --tree`,
  ]);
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
  const context = { directory, output: createRecordedOutput() };
  const lines = listRealTimeCommand(part, program, { store: [], args: [] }, context);
  expect(lines).toHaveLength(isOffered ? 1 : 0);
});

it.each([
  ["official", "Challenge 3c failed."],
  ["smoke", "Challenge 3c failed."],
  ["healed partition", 'Challenge 3c failed in the extra test "healed partition".'],
] as const)("a failure in the %s run names the run only if that explains it", (run, text) => {
  expect(stateVerdict("3c", run)).toBe(text);
});
