/** Replies that match no request must be reported in exactly the Maelstrom runs that have them. */

import { join } from "node:path";
import { explainUnmatchedReplies } from "@gossip-glomers/diagnostics";
import { MAELSTROM_RUNS } from "@gossip-glomers/test-utils/corpus";
import { runOfEvents, type TraceEvent } from "@gossip-glomers/trace";
import { findRuns, readStoredRun } from "@gossip-glomers/trace/store";
import { describe, expect, test } from "vitest";
import { CORPUS } from "../utils/corpus.ts";

function hasUnmatchedReplies(directory: string): boolean {
  const events = (readStoredRun(directory).journal ?? []).map(
    ({ type, time: at, message }): TraceEvent =>
      type === "send" ? { kind: "send", at, ...message } : { kind: "recv", at, id: message.id },
  );
  return explainUnmatchedReplies(runOfEvents(events)).length > 0;
}

describe.each([MAELSTROM_RUNS, CORPUS].filter((root) => root !== ""))("in %s", (root) => {
  // The other runs are correct, or have a different defect.
  test("only the defects with a wrong in_reply_to have unmatched replies", () => {
    const defects = findRuns(join(root, "defects"));
    const accused = defects.filter(hasUnmatchedReplies);
    expect(accused).not.toEqual([]);
    expect(accused).toEqual(defects.filter((directory) => directory.includes("in-reply-to")));
  });

  test("a run in which no reply matched its request has unmatched replies", () => {
    expect(hasUnmatchedReplies(join(root, "txn-rw-register/001"))).toBe(true);
  });
});

test.skipIf(CORPUS === "").each(["unique-ids/001", "unique-ids/004"])(
  "%s of the full corpus has unmatched replies",
  (run) => {
    expect(hasUnmatchedReplies(join(CORPUS, run))).toBe(true);
  },
);
