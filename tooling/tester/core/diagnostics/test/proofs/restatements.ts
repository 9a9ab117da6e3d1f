import type { PhraseId } from "../../src/wording/phrase.ts";

/**
 * These phrases contain a word such as "no" or "only", but need no proof. They restate known information
 * rather than the result of a trace search.
 */
export const RESTATEMENTS: ReadonlySet<PhraseId> = new Set<PhraseId>([
  // Which files a folder contains
  "maelstrom-stored-no-results",
  // The result of a checker, which has tests of its own
  "both-totals-are-allowed",
  "contradictions-not-ruled-out",
  "register-witness-not-found",
  "cycle-has-no-order",
  "cycle-search-timeout",
  "detail-sequentially-consistent",
  "duplicate-stops-check",
  "every-write-order-fails",
  "final-commit-unlisted",
  "final-write-unread",
  "final-key-empty",
  "final-commit-outdated",
  "totals-never-agreed",
  "model-allows-only",
  "model-error",
  "model-search-undecided",
  "model-several-states",
  "model-witness",
  "model-witness-with-earlier",
  "no-client-noticed",
  "no-dependencies-to-check",
  "no-final-read",
  "nothing-to-check",
  "phantom-element",
  "register-double-cas",
  "register-matching-cas-rejected",
  "register-reply-fits-no-order",
  "register-result-fits-no-order",
  "register-results-conflict",
  "register-stale-result",
  "search-interrupted",
  "search-out-of-budget",
  "too-few-succeeded",
  "too-many-indeterminate-adds",
  // A description of a single message, call or node fault
  "maelstrom-would-mute",
  "accessed-at-once",
  "error-code-missing",
  "exited-without-handler",
  "replied-with-failure",
  "sent-no-reply",
  "sent-without-type",
  "stdout-has-text",
  // The result of the engine's comparison of a script with its trace, which has tests of its own
  "random-faults-unfired",
  "scripted-faults-unfired",
  // A property of the host, which the nemesis records
  "power-loss-unsimulated",
  // The result of another run, which the CLI's `verify-experiments.ts` repeats
  "races-without-faults",
  // The behaviour of Maelstrom or Elle, in any run
  "detail-phenomenon",
  "faults-unofficial",
  "maelstrom-overlooks",
  "models-unknown",
  "models-without-anomalies",
  "no-complete-check",
  "null-reads-unchecked",
]);
