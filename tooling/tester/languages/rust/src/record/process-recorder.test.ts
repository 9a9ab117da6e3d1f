import { finishDraft } from "@gossip-glomers/host/record/finish-draft";
import type { ProcessLog } from "@gossip-glomers/host/record/process-log";
import { Recorder } from "@gossip-glomers/host/record/recorder";
import type { SendEvent } from "@gossip-glomers/trace";
import { expect, it } from "vitest";
import type { Stack } from "./frames.ts";
import { ProcessRecorder } from "./process-recorder.ts";
import { StatementTable } from "./statements.ts";

const READER = 0;
const WORKER = 1;
const FILE = { file: "main.rs", text: "fn handle() {\nbefore();\nafter();\n}" };

function createStack(line: number, text: string): Stack {
  const source = { file: FILE.file, line, text };
  const place = { source, file: FILE, offset: FILE.text.indexOf(text), isInLibrary: false };
  return [{ name: "handle", place }];
}

/** Pauses a worker between the two lines of request 1. Returns that request's execution. */
function recordPause(idsDuringPause: readonly number[]) {
  const logs: ProcessLog[] = [];
  const recorder = new Recorder().addProcess({ node: "n0", now: () => 0 }, (log) => {
    logs.push(log);
    return new ProcessRecorder(log, new StatementTable());
  });
  const run = logs[0]?.run;
  const { attribution } = recorder;
  const deliver = (id: number): void => {
    const message: SendEvent = { kind: "send", at: 0, id, src: "c1", dest: "n0", body: { type: "add" } };
    run?.messages.set(id, message);
    attribution.beginTurn([id]);
    attribution.noteRead(READER);
  };

  deliver(1);
  recorder.addBlock(WORKER, createStack(2, "before();"));
  attribution.beginPause(WORKER);
  for (const id of idsDuringPause) deliver(id);
  attribution.beginTurn([]);
  recorder.endPause(WORKER);
  recorder.addBlock(WORKER, createStack(3, "after();"));

  const draft = run?.drafts.find(({ message }) => message === 1);
  return run && draft && finishDraft(draft, run);
}

it("lists all lines of a paused worker that nothing has overtaken", () => {
  const execution = recordPause([]);
  expect(execution?.lines.map(({ line }) => line)).toEqual([2, 3]);
  expect(execution?.isIncomplete).toBeUndefined();
});

it("keeps the lines that an overtaken worker ran before its pause, and marks them as incomplete", () => {
  const execution = recordPause([2]);
  expect(execution?.lines.map(({ line }) => line)).toEqual([2]);
  expect(execution?.isIncomplete).toBe(true);
});
