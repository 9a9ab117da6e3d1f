import { expect, test } from "vitest";
import { LogRun } from "../../test/kafka/log-run.ts";

const FIRST = { value: 1, offset: 0 };
const SECOND = { value: 2, offset: 1 };

test("a poll that goes backwards is traced to the offset that it ignored", () => {
  const log = [FIRST, SECOND];
  const run = new LogRun().send("n0", FIRST).send("n0", SECOND).poll("n0", log).pollAgain(2, log);
  const story = run.diagnose()[0]?.story;
  expect(story?.steps.at(-1)?.sentence).toMatch(/poll from offset 2 with offsets 0 to 1$/);
  expect(story?.because).toBe("Leave out the messages before the requested offset.");
});
