import { expect, test } from "vitest";
import { LogRun } from "../../test/kafka/log-run.ts";

function findRootCause(run: LogRun) {
  const story = run.diagnose()[0]?.story;
  return { because: story?.because, step: story?.steps.find(({ isGuilty }) => isGuilty) };
}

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
