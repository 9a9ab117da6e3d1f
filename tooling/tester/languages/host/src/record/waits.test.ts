import type { LineAction } from "@gossip-glomers/trace";
import { expect, it } from "vitest";
import { createSendStatement, type Statement } from "./drafts.ts";
import { Recorder } from "./recorder.ts";

const SECOND = 1e9;

function createStatement(line: number, action: LineAction = "call"): Statement {
  return { ...createSendStatement({ file: "a.go", line }), action };
}

/** Creates a Go-like process, whose threads report only the start of each line. */
function createProcess() {
  let now = 0;
  const observer = new Recorder().addProcess({ node: "n0", now: () => now }, (log) => ({
    log,
    latestDraft: undefined,
    noteSend() {},
  }));
  const { log } = observer;
  const handler = log.createDraft();
  function run(statement: Statement, seconds: number, draft = handler) {
    const line = log.addLine(draft, statement, 1);
    log.waits.begin(line);
    now += seconds * SECOND;
    return line;
  }
  return { log, run };
}

it("gives a line the time until its thread begins the next, or until the recording ends", () => {
  const { log, run } = createProcess();
  const lines = [run(createStatement(1), 0), run(createStatement(2), 5), run(createStatement(3), 1)];
  log.waits.endAll();
  expect(lines.map(({ waited }) => waited)).toEqual([undefined, 5 * SECOND, SECOND]);
  expect(lines.map(({ isWaiting }) => isWaiting)).toEqual([undefined, undefined, true]);
});

it("ends all waits when the process exits", () => {
  const { log, run } = createProcess();
  const line = run(createStatement(1), 1);
  log.waits.noteExit();
  run(createStatement(2), 5);
  log.waits.endAll();
  expect([line.waited, line.isWaiting]).toEqual([SECOND, undefined]);
});

it("counts the wait of a handler that never answers init", () => {
  const { log, run } = createProcess();
  const init = log.createDraft({ kind: "send", at: 0, id: 1, src: "c1", dest: "n0", body: { type: "init" } });
  const line = run(createStatement(1), 10, init);
  log.waits.endAll();
  expect(line.isWaiting).toBe(true);
});

it("takes no preemption for a wait", () => {
  const { log, run } = createProcess();
  const paused = run(createStatement(1), 1);
  log.waits.notePreemption();
  run(createStatement(2), 0);
  expect(paused.waited).toBeUndefined();
});

it("gives no line the time in which a dispatcher waits for its next message", () => {
  const { log, run } = createProcess();
  const read = createStatement(1);
  run(
    read,
    0,
    log.createDraft({ kind: "send", at: 0, id: 1, src: "c1", dest: "n0", body: { type: "init" } }),
  );
  log.waits.noteInitialized();
  const lines = [run(createStatement(2), 1), run(read, 1), run(createStatement(2), 0)];
  expect(lines.filter(({ waited }) => waited !== undefined)).toEqual([]);
});

it("gives the waits of a loop over a channel to its head, and not to the last line of its body", () => {
  const { run } = createProcess();
  const pass = createStatement(1, "pass");
  run(createStatement(1, "loop"), 1);
  const lines = [run(pass, 0), run(createStatement(2), 2), run(pass, 0)];
  expect(lines.map(({ waited }) => waited)).toEqual([SECOND, undefined, 2 * SECOND]);
});
