/** The kinds of findings. `--json` reports these names, so they cannot change. traits.ts describes each. */
import type {
  ElleAnomalyName,
  LogAnomalyName,
  MaelstromFailureKind,
  UncheckableReason,
  UndecidedModel,
  ViolationName,
} from "@gossip-glomers/checkers";
import type { NodeFault } from "@gossip-glomers/trace";

export type FindingKind = CheckerKind | OwnKind;

/** Finding kinds named after a checker's anomaly or a host's fault. */
type CheckerKind =
  | Exclude<NodeFault["fault"], "repeated">
  | ElleAnomalyName
  | ViolationName
  | LogAnomalyName
  | MaelstromFailureKind
  | UncheckableReason["kind"]
  | UndecidedModel["cause"]["reason"];

type OwnKind =
  | "assumed"
  | "busy-machine"
  | "changed-answer"
  | "disagreement"
  | "disqualified"
  | "diverged-replicas"
  | "done-yet-refused"
  | "duplicate-delivery"
  | "duplicate-id"
  | "duplicate-in-read"
  | "duplicate-reply"
  | "echo-mismatch"
  | "echo-refused"
  | "endless-retries"
  | "excused-difference"
  | "failed-but-read"
  | "huge-offset"
  | "idle-partitions"
  | "impossible-read"
  | "incomparable-ids"
  | "initial-value"
  | "interrupted"
  | "invariant-violated"
  | "invented-commit"
  | "linearizable-without-cas"
  | "logged-data-race"
  | "lost-commit"
  | "lost-element"
  | "maelstrom-crashed"
  | "malformed-operation"
  | "malformed-reply"
  | "malformed-request"
  | "missed-limit"
  | "missing-key"
  | "model-error"
  | "never-ok"
  | "never-read"
  | "no-final-answer"
  | "no-final-read"
  | "no-times"
  | "nonmonotonic-read"
  | "not-linearizable"
  | "not-replicated"
  | "nothing-to-check"
  | "poll-skips-first"
  | "read-before-sent"
  | "read-of-null"
  | "refusing-follower"
  | "rejected-type"
  | "repeated-error"
  | "silent-node"
  | "stale-element"
  | "stale-poll"
  | "stale-total"
  | "stored-verdict"
  | "test-crashed"
  | "unanswered"
  | "unavailable"
  | "uncaught-error"
  | "unchecked-model"
  | "undecided"
  | "unexpected-exception"
  | "unfired-fault"
  | "unheard-answer"
  | "unread-write"
  | "unreadable-error"
  | "unresponsive"
  | "unseen"
  | "unshared-commit"
  | "untold"
  | "unwritten-value"
  | "value-nobody-sent"
  | "vanished-write"
  | "verdicts-differ"
  | "wrong-total";
