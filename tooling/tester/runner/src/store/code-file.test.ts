import { createProject } from "@gossip-glomers/test-utils/create-project";
import { expect, test } from "vitest";
import { readRecordedCode } from "./code-file.ts";

test("a listing of an earlier release opens, without its mark on a call that always failed", () => {
  const facts = [{ kind: "call-always-fails", count: 3, until: 2e9 }, { kind: "no-reply" }];
  const line = { file: "main.go", line: 1, role: "normal", values: [], messages: [], visits: [], facts };
  const execution = { node: "n0", at: 0, message: null, lines: [line], omittedLineCount: 0, crashedAt: null };
  const folder = createProject({ "code.json": JSON.stringify({ sources: [], executions: [execution] }) });
  expect(readRecordedCode(folder)?.executions[0]?.lines[0]?.facts).toEqual([{ kind: "no-reply" }]);
});
