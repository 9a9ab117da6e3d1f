/**
 * The statements that explanations make about registers. Each has a proof in test/proofs/linearizability/.
 *
 * A comment lists the messages that a claim cites. An operation is cited by its client's request.
 */
import type { Nanoseconds } from "@gossip-glomers/history";
import { capitalize, pluralize } from "../wording/english.ts";
import { formatTimeBefore } from "../wording/time.ts";

export interface OperationEffect {
  readonly f: string;
  /** The result of a read, or the `from` of a cas. Null for a write. */
  readonly found: string | null;
  /** The value of a write, or the `to` of a cas. Null for a read. */
  readonly written: string | null;
}

export interface OperationSummary extends OperationEffect {
  /** The node that executed the operation, or `process 3` for a history without a trace. */
  readonly node: string;
}

interface OperationOnKey {
  readonly key: string;
  readonly operation: OperationSummary;
}

interface ValueAtNode {
  readonly node: string;
  readonly key: string;
  readonly value: string;
}

/** Each of these cites its operations in the order of completion. */
const CONFLICT_CLAIMS = {
  "register-stale-result": (p: OperationOnKey & { earlier: OperationEffect }): string =>
    `${formatResult(p)} after ${formatEffect(p.earlier, p.operation.f === "cas" ? "one" : "a cas")}.`,
  "register-double-cas": (p: { key: string; from: string; firstTo: string; secondTo: string }): string =>
    `Two changes of key ${p.key} from the same ${p.from} were confirmed, to ${p.firstTo} and ${p.secondTo}.`,
  "register-value-never-written": (p: OperationOnKey & { hasFailedUpdate: boolean }): string =>
    p.hasFailedUpdate
      ? `${formatResult(p)}, though each earlier ${p.operation.found} was refused.`
      : `${formatResult(p)}, but nobody had written ${p.operation.found} there.`,
  "register-result-fits-no-order": (p: OperationOnKey): string =>
    `${formatResult(p)}, which contradicts other answers.`,
  "register-results-conflict": (p: { count: number; key: string }): string =>
    `These ${p.count} answers about key ${p.key} cannot all be right.`,
  "register-value-not-rewritten": (p: { value: string }): string =>
    `No change to ${p.value} was confirmed in between.`,
} as const;

const CAUSE_CLAIMS = {
  /** Cites the stale operation. */
  "register-no-round-trip": (p: { node: string; f: string }): string =>
    `${p.node} handled the ${p.f} without a round trip to another node.`,
  /** Cites the update, and the operation that found its value, if there is one. */
  "register-failed-update-applied": ({
    key,
    operation,
    isObserved,
  }: OperationOnKey & { isObserved: boolean }): string => {
    const { node, found, written } = operation;
    const request =
      found === null ? `write ${written} to key ${key}` : `change key ${key} from ${found} to ${written}`;
    return `${node} refused to ${request}, but ${isObserved ? "that value appeared" : "the change was accepted"}.`;
  },
  /** Cites the update, the request that passed it on, and the reply to that. */
  "register-update-passed-on": (p: { node: string; receiver: string; code: number }): string =>
    `Error ${p.code} promises that nothing changed, but ${p.receiver} accepted the change from ${p.node}.`,
} as const;

const OBSERVATION_CLAIMS = {
  /** Cites an operation that shows `value`, and the one that found no key. */
  "register-key-reported-missing": (p: ValueAtNode & { isNull: boolean }): string =>
    p.isNull
      ? `${p.node} read null from key ${p.key}, although the key had held ${p.value}.`
      : `${p.node} said that key ${p.key} does not exist, although the key had held ${p.value}.`,
  /** Cites an operation that shows `value`, and the cas. */
  "register-matching-cas-rejected": (p: ValueAtNode): string =>
    `${p.node} rejected a cas of key ${p.key} from ${p.value}, although the key held ${p.value}.`,
  /** Cites the operation that shows `value`, and the later request. */
  "register-value-known-earlier": (p: { value: string; age: Nanoseconds; isRead: boolean }): string => {
    const evidence = p.isRead ? `a client had read ${p.value}` : `a change to ${p.value} had been confirmed`;
    return `${capitalize(formatTimeBefore(p.age))} the request began, ${evidence}.`;
  },
  /** Cites the operation. */
  "register-reply-fits-no-order": (p: { node: string; f: string; key: string }): string =>
    `No order of operations explains ${p.node}'s reply to a ${p.f} of key ${p.key}.`,
  /** Cites the read. */
  "register-read-got-error-22": (p: { node: string; key: string }): string =>
    `${p.node} answered a read of key ${p.key} with error 22.`,
  "register-null-reads": (p: { count: number; readCount: number; node: string }): string => {
    const reads =
      p.count === p.readCount ? "Every successful read" : `${pluralize(p.count, "read")} of ${p.readCount}`;
    return `${reads} got null, the first from ${p.node}.`;
  },
} as const;

export type ConflictClaims = typeof CONFLICT_CLAIMS;
export type CauseClaims = typeof CAUSE_CLAIMS;
export type ObservationClaims = typeof OBSERVATION_CLAIMS;

export const REGISTER_CLAIMS: ConflictClaims & CauseClaims & ObservationClaims = {
  ...CONFLICT_CLAIMS,
  ...CAUSE_CLAIMS,
  ...OBSERVATION_CLAIMS,
};

/** @param cas the noun for a cas, which is "one" if the sentence has just mentioned another */
function formatEffect({ f, found, written }: OperationEffect, cas: string): string {
  if (f === "read") return `a read of ${found}`;
  return f === "write" ? `a write of ${written}` : `${cas} from ${found} to ${written}`;
}

function formatResult({ key, operation: { node, f, found, written } }: OperationOnKey): string {
  if (f === "read") return `${node} read ${found} from key ${key}`;
  if (f === "write") return `${node} wrote ${written} to key ${key}`;
  return `${node} made a cas of key ${key} from ${found}`;
}
