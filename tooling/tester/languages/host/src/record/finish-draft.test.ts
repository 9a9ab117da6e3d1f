import { expect, it } from "vitest";
import { createSendStatement } from "./drafts.ts";
import { Recorder } from "./recorder.ts";

it.each([
  { text: '""', writes: ["me"] },
  { text: '"n0"', writes: undefined },
])("counts the setup's `me := n.ID()` as state only if it is empty: $text", ({ text, writes }) => {
  const recorder = new Recorder();
  const { log } = recorder.addProcess({ node: "n0", now: () => 0 }, (log) => ({
    log,
    latestDraft: undefined,
    noteSend() {},
  }));
  const init = log.createDraft({ kind: "send", at: 0, id: 1, src: "c1", dest: "n0", body: { type: "init" } });
  const statement = { ...createSendStatement({ file: "a.go", line: 1 }), reads: ["n"], declares: ["me"] };
  log.addValue(log.addLine(init, statement, 1), { name: "me", text });
  const executions = recorder.select({ messages: new Set([1]), visits: [] });
  expect(executions.map(({ lines }) => lines[0]?.writes)).toEqual([writes]);
});

it("keeps the values of a loop's last pass if the recorder skipped none of its visits", () => {
  const recorder = new Recorder();
  const { log } = recorder.addProcess({ node: "n0", now: () => 0 }, (log) => ({
    log,
    latestDraft: undefined,
    noteSend() {},
  }));
  const draft = log.createDraft({ kind: "send", at: 0, id: 1, src: "c1", dest: "n0", body: { type: "add" } });
  const outer = createSendStatement({ file: "a.py", line: 1 });
  const inner = createSendStatement({ file: "a.py", line: 2 });
  for (let pass = 0; pass < 30; pass++) {
    log.addValue(log.addLine(draft, outer, 1), { name: "i", text: String(pass) });
    log.addLine(draft, inner, 1);
    log.addLine(draft, inner, 1);
  }
  const [execution] = recorder.select({ messages: new Set([1]), visits: [] });
  expect(execution?.lines.findLast(({ line }) => line === 1)?.values).toEqual([{ name: "i", text: "29" }]);
});
