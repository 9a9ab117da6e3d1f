import { expect, test } from "vitest";
import { KEY, LogRun } from "../../test/kafka/log-run.ts";
import { summarize } from "../../test/run-builder.ts";

const ENTRIES = [10, 11, 12].map((offset) => ({ value: offset - 5, offset }));

/** A commit of offset 11 gets no reply. A node then lists an offset. */
function list(offset: number): readonly string[] {
  const run = new LogRun();
  for (const entry of ENTRIES) run.send("n0", entry);
  const { builder } = run.poll("n0", ENTRIES);
  builder.send("c90", "n0", { type: "commit_offsets", offsets: { [KEY]: 11 }, msg_id: 1 });
  builder.send("c91", "n0", { type: "list_committed_offsets", keys: [KEY], msg_id: 1 });
  builder.send("n0", "c91", {
    type: "list_committed_offsets_ok",
    offsets: { [KEY]: offset },
    in_reply_to: 1,
  });
  return summarize(run.diagnose().filter(({ kind }) => kind === "invented-commit"));
}

test("rejects an offset that nobody committed", () => {
  expect(list(12)).toEqual([
    expect.stringMatching(
      /^error invented-commit: n0 listed offset 12 of key "7" as committed, but no client had/,
    ),
  ]);
});

test("accepts the offset of a commit whose outcome is unknown", () => {
  expect(list(11)).toEqual([]);
});

test.each([-1, 0, 10])("accepts offset %d, from which a consumer skips nothing", (offset) => {
  expect(list(offset)).toEqual([]);
});
