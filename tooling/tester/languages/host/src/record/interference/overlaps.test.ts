import { expect, it } from "vitest";
import { RunningCall } from "../calls.ts";
import { createSendStatement } from "../drafts.ts";
import { Recorder } from "../recorder.ts";
import { listWaitingLines } from "./overlaps.ts";

it.each([
  ["does not wait for a function that it calls", 1, []],
  ["may wait while a thread that it started runs", 2, [10]],
])("a line %s", (_, calleeThread, expected) => {
  const { log } = new Recorder().addProcess({ node: "n0", now: () => 0 }, (log) => ({
    log,
    latestDraft: undefined,
    noteSend() {},
  }));
  const at = (line: number) => createSendStatement({ file: "a.go", line });
  const write = { kind: "assign", path: ["state"] } as const;
  const draft = log.createDraft();
  const call = new RunningCall("run", undefined);
  const caller = log.addLine(draft, at(10), 1, call);
  const callee = log.addLine(log.createDraft(), at(20), calleeThread, new RunningCall("step", caller));
  const other = log.addAccess(callee, write);
  const later = log.addAccess(log.addLine(draft, at(11), 1, call), write);
  expect(listWaitingLines({ other, later }).map(({ statement }) => statement.line)).toEqual(expected);
});
