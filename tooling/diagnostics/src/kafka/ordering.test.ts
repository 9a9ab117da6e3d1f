import { expect, test } from "vitest";
import { KEY, LogRun } from "../../test/kafka/log-run.ts";

const FIRST = { value: 1, offset: 0 };
const SECOND = { value: 2, offset: 1 };

test("a poll that goes backwards is traced to the offset that it ignored", () => {
  const log = [FIRST, SECOND];
  const run = new LogRun().send("n0", FIRST).send("n0", SECOND).poll("n0", log).pollAgain(2, log);
  expect(run.diagnose()[0]?.story.because).toBe(
    `The client had asked for key ${KEY} from offset 2 on, but the answer begins at 0. ` +
      "Leave out the messages before the requested offset.",
  );
});
