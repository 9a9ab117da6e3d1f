import { expect, test } from "vitest";
import { type LogEntry, LogRun } from "../../test/kafka/log-run.ts";

const KEYS = ["7", "8", "9"];
const LOG: readonly LogEntry[] = [11, 12, 13].map((value, offset) => ({ value, offset }));

/** n0 acknowledges `LOG` in each key, and then answers one poll of it. */
function pollEachKey(
  answer: (key: string) => readonly LogEntry[],
  { node = "n0", keys = KEYS } = {},
): LogRun {
  const run = new LogRun();
  for (const key of keys) {
    run.useKey(key);
    for (const entry of LOG) run.send("n0", entry);
    run.poll(node, answer(key));
  }
  return run;
}

function explain(run: LogRun): string {
  const [finding] = run.diagnose();
  expect(finding?.severity).toBe("error");
  return finding?.story.because ?? "";
}

test("polls that keep only their last record are recognised", () => {
  expect(explain(pollEachKey(() => LOG.slice(-1)))).toContain(
    "No poll returned several messages of one key, and at least 3 skipped earlier ones. " +
      "Does each message overwrite the previous one, instead of being appended?",
  );
});

test("one poll with two records rules out that polls keep only one", () => {
  const run = pollEachKey((key) => LOG.slice(key === "6" ? -2 : -1), { keys: [...KEYS, "6"] });
  expect(explain(run)).not.toContain("more than one");
});

test("a node may return one record at a time if it skips none", () => {
  const run = pollEachKey(() => LOG.slice(0, 1));
  for (const key of KEYS) run.useKey(key).poll("n0", LOG.slice(0, 1)).pollAgain(1, LOG.slice(1, 2));
  expect(explain(run)).not.toContain("more than one");
});

test("polls that never reach the last record of any key are recognised", () => {
  expect(explain(pollEachKey(() => LOG.slice(0, -1)))).toContain(
    "Each of the 3 messages that no poll showed is the last acknowledged one of its key. " +
      "Does a poll stop one offset too early?",
  );
});

test("polls that lack only the first record of each key are recognised", () => {
  const run = pollEachKey(() => LOG.slice(1));
  // This poll starts where it was asked to, so polls do not always start late.
  run.poll("n0", []).pollAgain(1, LOG.slice(1));
  expect(explain(run)).toContain("is the first acknowledged one of its key");
});

test("polls that always start one offset late are not blamed on the first record", () => {
  expect(explain(pollEachKey(() => LOG.slice(1)))).toContain("A poll must include the requested offset.");
});

test.each([
  ["is complete", LOG],
  ["lacks two records", LOG.slice(0, 1)],
  ["lacks its first record", LOG.slice(1)],
])("one key that %s rules out that polls stop one short", (_, exception) => {
  const run = pollEachKey((key) => (key === "6" ? exception : LOG.slice(0, -1)), { keys: [...KEYS, "6"] });
  expect(explain(run)).not.toContain("Each of the");
});

test("a key whose true last record may be an unacknowledged one is no exception", () => {
  const run = pollEachKey((key) => (key === "6" ? LOG : LOG.slice(0, -1)), { keys: [...KEYS, "6"] });
  run.beginSend("n0", { value: 14 });
  expect(explain(run)).toContain("Each of the 3 messages");
});

test.each([
  ["keep only one record", LOG.slice(-1)],
  ["stop one short", LOG.slice(0, -1)],
])("polls are not said to %s if their node may never have had the others", (_, entries) => {
  expect(explain(pollEachKey(() => entries, { node: "n1" }))).not.toMatch(/more than one|Each of the/);
});
