/** Replies that match no request must be reported in exactly the Maelstrom runs that have them. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { runOfEvents } from "@gossip-glomers/checkers";
import { explainUnmatchedReplies } from "@gossip-glomers/diagnostics";
import type { TraceEvent } from "@gossip-glomers/history";
import { findRuns, readStoredRun } from "@gossip-glomers/history/store";
import { describe, expect, test } from "vitest";
import { CORPUS } from "./stored-runs.ts";

// The other runs are correct, or have a different defect.
describe.skipIf(!existsSync(CORPUS))("in the corpus", () => {
  const hasUnmatchedReplies = (directory: string): boolean => {
    const events = (readStoredRun(directory).journal ?? []).map(
      ({ type, time: at, message }): TraceEvent =>
        type === "send" ? { kind: "send", at, ...message } : { kind: "recv", at, id: message.id },
    );
    return explainUnmatchedReplies(runOfEvents(events)).length > 0;
  };

  test("only the defects with a wrong in_reply_to have unmatched replies", () => {
    const defects = findRuns(join(CORPUS, "defects"));
    const accused = defects.filter(hasUnmatchedReplies);
    expect(accused).not.toEqual([]);
    expect(accused).toEqual(defects.filter((directory) => directory.includes("in-reply-to")));
  }, 120_000);

  test.each(["txn-rw-register/001", "unique-ids/001", "unique-ids/004"])(
    "%s has unmatched replies",
    (run) => {
      expect(hasUnmatchedReplies(join(CORPUS, run))).toBe(true);
    },
  );
});
