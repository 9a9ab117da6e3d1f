/**
 * Classifies what went wrong in a run, in terms that are the same for every workload. Every decision about a
 * failure uses these classes: whether it counts, whether a delay excuses it, and whether the run is repeated.
 *
 * A delay can make a reply or an update late or missing. It cannot cause a safety violation or invalid
 * output. A stack trace in a log proves nothing either way, because a correct node may log one after its own
 * timeout.
 */
import type { Nanoseconds } from "@gossip-glomers/trace";
import type { AnomalyCheck } from "./checks.ts";

/** `listAnomalies` sorts by this order. */
export const ANOMALY_KINDS = [
  "deadlock",
  "exit",
  // A safety violation. Also used if one of the user's own checks fails: an invariant, an assertion or a race
  // detector.
  "wrong-answer",
  // A poll returned a later message of a log, but no poll returned this one.
  "lost-write",
  "missing-update",
  "wrong-total",
  "no-final-answer",
  // A race that the simulator detected. It ranks below the anomalies above, because it may be unrelated to
  // them, and above the remaining anomalies, because it may have caused them.
  "data-race",
  "bad-output",
  // Requests of one type never get a reply, although the node replies to another type.
  "unanswered-type",
  "late-reply",
  // The node replies to nothing from some point on.
  "silence",
  "unanswered-request",
  // One type of operation never succeeded.
  "never-ok",
  "low-availability",
  // Too few operations succeeded to check anything.
  "nothing-checked",
  // The checker could neither accept nor refute the history.
  "undecided",
] as const;

export type AnomalyKind = (typeof ANOMALY_KINDS)[number];

export interface Anomaly<Check extends AnomalyCheck = AnomalyCheck> {
  readonly kind: AnomalyKind;
  /** The check that failed. Null if the checker could not decide, which proves nothing about the nodes. */
  readonly check: Check | null;
  /** Set if the anomaly is not a reason for the verdict. For example, a valid run may lack a reply. */
  readonly isTolerated?: boolean;
  readonly node?: string;
  /** When it occurred. Omitted if it has no single moment, like a lost value. */
  readonly at?: Nanoseconds | undefined;
}

/**
 * Whether the anomaly fails the run, and CPU load cannot have caused it. A lost write is no such proof,
 * because the clients may have given up on the polls that would have returned it.
 */
export function provesBug(anomaly: Anomaly): boolean {
  return isWrongAnswer(anomaly) || countsAs(anomaly, ["deadlock", "exit", "unanswered-type"]);
}

/**
 * Whether the anomaly proves a bug even if the node never got something that it waited for. A correct node
 * may then hang, refuse requests or exit, but it gives no wrong answer.
 */
export function isWrongAnswer(anomaly: Anomaly): boolean {
  return countsAs(anomaly, ["wrong-answer", "data-race", "bad-output"]);
}

/**
 * Whether a timeout inside a node can explain the anomaly. After a timeout, the node may exit or stop
 * replying, and never deliver its messages. But a timeout never excuses a deadlock, or a poll that skips a
 * message.
 */
export function mayFollowTimeout(anomaly: Anomaly): boolean {
  return !isWrongAnswer(anomaly) && !countsAs(anomaly, ["deadlock", "lost-write"]);
}

export function isMissingReply({ kind }: Anomaly): boolean {
  return ["unanswered-type", "late-reply", "silence", "unanswered-request"].includes(kind);
}

function countsAs({ kind, isTolerated }: Anomaly, kinds: readonly AnomalyKind[]): boolean {
  return isTolerated !== true && kinds.includes(kind);
}
