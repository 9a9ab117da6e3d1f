/** The first questions, in the order in which they are asked, and the findings that answer each with yes. */

import type { Finding } from "../finding.ts";

/** A deadlock comes before a crash, because Go ends a program in which all goroutines wait. */
export const QUESTIONS = [
  "deadlock",
  "crash",
  "data-race",
  "bad-output",
  "storm",
  "blocked-handler",
  "no-reply",
  "busy-machine",
] as const;

export type Question = (typeof QUESTIONS)[number];

const QUESTION_BY_KIND: ReadonlyMap<string, Question> = new Map([
  ["deadlock", "deadlock"],
  ["data-race", "data-race"],
  ["blocked-handler", "blocked-handler"],
  ["exited", "crash"],
  ["maelstrom-crashed", "crash"],
  ["not-json", "bad-output"],
  ["malformed-message", "bad-output"],
  ["unknown-address", "bad-output"],
  ["trailing-text", "bad-output"],
  ["unterminated-reply", "bad-output"],
  ["malformed-reply", "bad-output"],
  ["duplicate-reply", "bad-output"],
  ["unheard-answer", "bad-output"],
  ["unreadable-error", "bad-output"],
  ["late-reply", "no-reply"],
  ["unresponsive", "no-reply"],
  ["silent-node", "no-reply"],
  ["unanswered", "no-reply"],
  ["busy-machine", "busy-machine"],
]);

const STORM_HEADLINES: ReadonlySet<string> = new Set(["message-storm", "standstill-storm"]);

export function isStormFinding(finding: Finding): boolean {
  return questionAnsweredBy(finding) === "storm";
}

/** Returns null for a finding that answers none of the questions, such as an anomaly of the workload. */
export function questionAnsweredBy({ kind, story }: Pick<Finding, "kind" | "story">): Question | null {
  const { id } = story.phrases.headline;
  // Too many messages and too much output share one kind.
  if (kind === "flood") return STORM_HEADLINES.has(id) ? "storm" : "bad-output";
  // A reply to a client that never asked is misaddressed rather than late.
  if (id === "reply-unrequested") return "bad-output";
  return QUESTION_BY_KIND.get(kind) ?? null;
}
