import { expect, test } from "vitest";
import { LogRun } from "../../test/kafka/log-run.ts";

function findRootCause(run: LogRun) {
  const story = run.diagnose()[0]?.story;
  return { because: story?.because, step: story?.steps.find(({ isGuilty }) => isGuilty) };
}

test("blames the write that moved a counter back, and not one that changed nothing", () => {
  const run = new LogRun();
  const slowSend = run.beginSend("n0", { value: 11 });
  run.callService("n0", { type: "cas", from: 0, to: 1 });
  // The counter is 1 already, so this write is harmless.
  run.callService("n0", { type: "write", value: 1 });
  run.send("n0", { value: 12, offset: 1 }, () => run.callService("n0", { type: "cas", from: 1, to: 2 }));
  // The counter is 2 by now, so the same write makes n1 assign offset 1 again.
  const lateWrite = run.callService("n0", { type: "write", value: 1 });
  run.acknowledge(slowSend, { value: 11, offset: 0 });
  run.send("n1", { value: 13, offset: 1 }, () => run.callService("n1", { type: "cas", from: 1, to: 2 }));
  run.poll("n0", [
    { value: 11, offset: 0 },
    { value: 13, offset: 1 },
  ]);

  expect(findRootCause(run)).toMatchObject({
    because:
      `n0's write moved "log-7" in lin-kv back from 2 to 1. After that, n1's cas to 2 succeeded. ` +
      "Change the counter only with a cas: a late write undoes newer ones.",
    step: { sentence: 'n0 writes 1 to "log-7"', message: lateWrite },
  });
});

test("shows the cas that succeeded when a node returns the offset of its first attempt", () => {
  // The nodes store the whole log in lin-kv, as a list of [offset, value].
  const winner = [1, 12];
  const firstAttempt = [1, 11];
  const secondAttempt = [2, 11];
  const run = new LogRun();
  const slowSend = run.beginSend("n0", { value: 11 });
  run.send("n1", { value: 12, offset: 1 }, () =>
    run.callService("n1", { type: "cas", from: [], to: [winner] }),
  );
  run.callService("n0", { type: "cas", from: [], to: [firstAttempt] }, { isRefused: true });
  run.callService("n0", { type: "cas", from: [winner], to: [winner, secondAttempt] });
  // The bug: the record is stored at offset 2.
  run.acknowledge(slowSend, { value: 11, offset: 1 });
  run.poll("n0", [
    { value: 12, offset: 1 },
    { value: 11, offset: 2 },
  ]);

  expect(findRootCause(run)).toMatchObject({
    because:
      "lin-kv refused n0's cas to [[1,11]]. Its later cas to [[1,12],[2,11]] succeeded, but the client got " +
      "offset 1. Return the offset of the cas that succeeded, not of one that failed.",
    step: { sentence: "n0 answers offset 1" },
  });
});

/** n1 forwards a record to n0, whose log then has it at two offsets. */
function explainDuplicate({ forwardCount }: { readonly forwardCount: number }): string | undefined {
  const run = new LogRun();
  run.send("n1", { value: 11, offset: 1 }, () => {
    for (let attempt = 0; attempt < forwardCount; attempt++) {
      run.builder.wait(1).send("n1", "n0", { type: "append", key: "7", msg: 11 });
    }
  });
  run.poll("n0", [
    { value: 11, offset: 0 },
    { value: 11, offset: 1 },
  ]);
  return findRootCause(run).because;
}

test("says that a duplicate was resent if it was forwarded twice", () => {
  expect(explainDuplicate({ forwardCount: 2 })).toMatch(
    /^n1 sent it to n0 again, and both messages arrived\./,
  );
});

test("gives no cause for a duplicate that was forwarded once", () => {
  expect(explainDuplicate({ forwardCount: 1 })).toBe("");
});
