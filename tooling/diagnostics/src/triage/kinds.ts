/**
 * The kinds of findings that triage's rules name. `Finding.kind` is any string, so without this list a
 * misspelt kind would compile, and its rule would never apply.
 */
import type { NodeFault } from "@gossip-glomers/history";
import type { Finding } from "../finding.ts";

type BadReplyKind = "malformed-reply" | "duplicate-reply" | "unreadable-error";
type MissingReplyKind = "unanswered" | "unresponsive";
type FailureKind = "never-ok" | "unavailable" | "unexpected-exception" | "rejected-type" | "repeated-error";
type NothingCheckedKind = "no-final-read" | "nothing-polled" | "nothing-to-check";
type AnomalyKind =
  | "lost-element"
  | "stale-element"
  | "lost-write"
  | "unseen"
  | "wrong-total"
  | "impossible-read"
  | "misused-state";

/** A node's fault is reported under its own name. */
type TriagedKind =
  NodeFault["fault"] | BadReplyKind | MissingReplyKind | FailureKind | NothingCheckedKind | AnomalyKind;

/** Whether the finding has one of these kinds. */
export function hasKind(finding: Finding, ...kinds: readonly TriagedKind[]): boolean {
  return kinds.some((kind) => kind === finding.kind);
}
