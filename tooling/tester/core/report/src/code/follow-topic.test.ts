import { type ExecutedLine, runOfEvents } from "@gossip-glomers/trace";
import { expect, it } from "vitest";
import { keepTopicIterations } from "./follow-topic.ts";
import { LineTree } from "./line-tree.ts";
import { Outline } from "./outline.ts";

function createPass(message: number): ExecutedLine[] {
  const blank = { file: "a.py", role: "normal", values: [], facts: [], visits: [] } as const;
  return [
    { ...blank, line: 1, action: "pass", messages: [] },
    { ...blank, line: 2, messages: [message] },
  ];
}

it.each([7, "7", "log/7"])("keeps only the loop pass that sent a message with the key %j", (key) => {
  const run = runOfEvents([
    { kind: "send", at: 1, id: 1, src: "n0", dest: "lin-kv", body: { type: "read", key } },
    { kind: "send", at: 1, id: 2, src: "n0", dest: "lin-kv", body: { type: "read", key: 8 } },
  ]);
  const lines = [...createPass(1), ...createPass(2)];
  const execution = {
    node: "n0",
    at: 0,
    message: null,
    lines,
    omittedLineCount: 0,
    hasEnded: true,
    crashedAt: null,
  };
  const sources = [{ file: "a.py", text: "for key in keys:\n    read(key)" }];
  const tree = new LineTree(execution, new Outline({ sources, executions: [] }));
  expect(keepTopicIterations(lines, tree, { key: "7" }, run, [])).toEqual(createPass(1));
});
