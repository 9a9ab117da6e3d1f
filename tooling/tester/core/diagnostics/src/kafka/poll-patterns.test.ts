import { checkKafka } from "@gossip-glomers/checkers";
import { expect, test } from "vitest";
import { type LogEntry, LogRun } from "../../test/kafka/log-run.ts";
import { summarize } from "../../test/run-builder.ts";

const LOG: readonly LogEntry[] = [1, 2, 3, 4].map((value, offset) => ({ value, offset }));

function swap({ value, offset }: LogEntry): LogEntry {
  return { value: offset, offset: value };
}

function shift({ value, offset }: LogEntry): LogEntry {
  return { value, offset: offset + 1 };
}

/** n0 acknowledges all of `LOG`, and then answers three polls with `entries`. */
function explainPolls(entries: readonly LogEntry[]): readonly string[] {
  const run = new LogRun();
  for (const entry of LOG) run.send("n0", entry);
  const findings = run.poll("n0", entries).poll("n0", entries).poll("n0", entries).diagnose();
  // Maelstrom cannot analyse some of these histories, and the note about that is not a symptom.
  return summarize(findings.filter(({ kind }) => kind !== "verdicts-differ"));
}

test("a correct log has no findings", () => {
  expect(explainPolls(LOG)).toEqual([]);
});

test("polls that never return anything are one finding", () => {
  expect(explainPolls([])).toEqual([
    "error nothing-polled: No poll ever returned a message for any key. 3 polls asked a node for messages " +
      "that it had already acknowledged.",
  ]);
});

test("swapped pairs are one finding", () => {
  expect(explainPolls(LOG.map(swap))).toEqual([
    "error phantom: Polls return each message as [value, offset] instead of [offset, value]. " +
      "For key 7, n0 returned [1,0] instead of [0,1]. Put the offset first.",
  ]);
});

test("offsets that are all shifted by one are one finding", () => {
  expect(explainPolls(LOG.map(shift))).toEqual([
    "error inconsistent-offsets: Each message's offset is 1 higher in polls than in the reply to its send request. " +
      "For key 7, n0 returned [1,1] instead of [0,1]. Send and poll must count offsets from the same start.",
  ]);
});

test("a single correct pair rules out that pairs are swapped", () => {
  const entries = LOG.map((entry) => (entry.offset === 0 ? entry : swap(entry)));
  expect(explainPolls(entries).join()).not.toContain("each message as");
});

test("a single correct pair rules out that offsets are shifted", () => {
  const entries = LOG.map((entry) => (entry.offset === 0 ? entry : shift(entry)));
  expect(explainPolls(entries).join()).not.toContain("Each message's offset");
});

test("sends that all get the same offset are one finding, which leads the empty polls", () => {
  const run = new LogRun();
  for (const value of [1, 2, 3]) run.send("n0", { value, offset: 0 });
  const [finding] = run.poll("n0", []).poll("n0", []).poll("n0", []).diagnose();
  expect(finding?.story.headline).toBe("All 3 acknowledged send requests returned offset 0.");
});

test("swapped pairs are recognised although a race gave two sends one offset", () => {
  const run = new LogRun();
  for (const entry of LOG) run.send("n0", entry);
  run.send("n0", { value: 5, offset: 5 }).send("n0", { value: 6, offset: 5 });
  const log = [...LOG, { value: 5, offset: 4 }, { value: 6, offset: 5 }];
  const [finding] = run.poll("n0", log.map(swap)).diagnose();
  expect(finding?.story.phrases.headline.id).toBe("all-pairs-swapped");
});

test("only one finding says that Maelstrom cannot judge a value that nobody sent", () => {
  const run = new LogRun().send("n0", { value: 1, offset: 0 });
  run.poll("n0", [
    { value: 1, offset: 0 },
    { value: 9, offset: 1 },
  ]);
  const mentions = summarize(run.diagnose()).filter((line) => line.includes("Maelstrom"));
  expect(mentions).toEqual([expect.stringContaining("verdicts-differ: Maelstrom cannot judge")]);
  const [compatible] = run.builder.diagnose(checkKafka, { maelstromCompat: true });
  expect(compatible?.story.because).toContain("Maelstrom's analysis fails");
});
