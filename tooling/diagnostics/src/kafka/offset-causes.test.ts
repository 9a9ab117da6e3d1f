import { expect, test } from "vitest";
import { LogRun } from "../../test/kafka/log-run.ts";

function findRootCause(run: LogRun) {
  const story = run.diagnose()[0]?.story;
  return { because: story?.because, step: story?.steps.find(({ isGuilty }) => isGuilty)?.sentence };
}

test("blames the write that moved a counter back, and not one that changed nothing", () => {
  const run = new LogRun();
  const increment = (node: string, from: number) =>
    run.callService(node, { type: "cas", from, to: from + 1 });
  const slowSend = run.beginSend("n0", 11);
  increment("n0", 0);
  run.callService("n0", { type: "write", value: 1 });
  run.send("n0", 12, 1, () => increment("n0", 1));
  run.callService("n0", { type: "write", value: 1 });
  run.acknowledge(slowSend, 11, 0);
  run.send("n1", 13, 1, () => increment("n1", 1));
  run.poll("n0", [
    [0, 11],
    [1, 13],
  ]);

  expect(findRootCause(run)).toEqual({
    because:
      `n0's write moved "log-7" in lin-kv back from 2 to 1. After that, n1's cas to 2 succeeded. ` +
      "Change the counter only with a cas: a late write undoes newer ones.",
    step: 'n0 writes 1 to "log-7"',
  });
});

test("shows the cas that succeeded when a node returns the offset of its first attempt", () => {
  const run = new LogRun();
  const slowSend = run.beginSend("n0", 11);
  run.send("n1", 12, 1, () => run.callService("n1", { type: "cas", from: [], to: [[1, 12]] }));
  run.callService("n0", { type: "cas", from: [], to: [[1, 11]] }, false);
  run.callService("n0", {
    type: "cas",
    from: [[1, 12]],
    to: [
      [1, 12],
      [2, 11],
    ],
  });
  run.acknowledge(slowSend, 11, 1);
  run.poll("n0", [
    [1, 12],
    [2, 11],
  ]);

  expect(findRootCause(run)).toEqual({
    because:
      "lin-kv refused n0's cas to [[1,11]]. Its later cas to [[1,12],[2,11]] succeeded, but the client got " +
      "offset 1. Return the offset of the cas that succeeded, not of one that failed.",
    step: "n0 answers offset 1",
  });
});

test("says that a record was resent only if it was forwarded twice", () => {
  function explainDuplicate(forwardCount: number) {
    const run = new LogRun();
    run.send("n1", 11, 1, () => {
      for (let attempt = 0; attempt < forwardCount; attempt++)
        run.builder.wait(1).send("n1", "n0", { type: "append", key: "7", msg: 11 });
    });
    return findRootCause(
      run.poll("n0", [
        [0, 11],
        [1, 11],
      ]),
    ).because;
  }
  expect(explainDuplicate(2)).toMatch(/^n1 sent it to n0 again, and both messages arrived\./);
  expect(explainDuplicate(1)).toBe("");
});
