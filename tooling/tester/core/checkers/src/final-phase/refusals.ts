/**
 * Finds a request type that keeps getting errors at the end of the final phase. Once the network is healthy,
 * each node must serve every type within a time limit, `patience`. If the workload allows a single leader,
 * one node is enough, and the followers may refuse forever.
 */
import { isExactRecord, type Nanoseconds, type Operation, wireJson } from "@gossip-glomers/trace";
import type { CompletedCall } from "../run/completed-call.ts";
import { readErrorName } from "../run/error-name.ts";
import { isAskedAgain } from "./asking-again.ts";

export interface RefusalRules {
  /** Whether a cluster may serve through one node, while the others refuse, as Raft's followers do. */
  readonly allowsSingleLeader?: boolean;
  /**
   * Maps each request type to its acceptable error names. A retry that gets such an error counts as
   * successful.
   */
  readonly expectedErrors?: { readonly [type: string]: readonly string[] };
}

/** A series of attempts at one request, none of which got an acceptable reply. */
export interface FailedAttempts {
  readonly node: string;
  readonly first: CompletedCall;
  readonly last: CompletedCall;
  readonly attemptCount: number;
}

export interface NodeCall extends CompletedCall {
  readonly node: string;
}

/** Returns the request type of an `ask-again` operation. */
export function readAskedType({ value }: Operation): string {
  const body = wireJson(value);
  return isExactRecord(body) ? String(body.type) : "";
}

/** Whether a retry succeeded, or got one of the workload's `expectedErrors`. */
export function isServed({ invocation, completion }: CompletedCall, rules: RefusalRules): boolean {
  if (completion.type === "ok") return true;
  const expected = rules.expectedErrors?.[readAskedType(invocation)] ?? [];
  return expected.some((name) => name === readErrorName(completion));
}

/**
 * Finds the first request type that was refused against the rules, and returns the attempts of each node that
 * refused it. Returns an empty list if there is none.
 */
export function findRefusedType(
  finalCalls: readonly NodeCall[],
  nodes: readonly string[],
  options: RefusalRules & { readonly patience: Nanoseconds },
): readonly FailedAttempts[] {
  const askedAgain = finalCalls.filter(({ invocation }) => isAskedAgain(invocation));
  for (const calls of Map.groupBy(askedAgain, ({ invocation }) => readAskedType(invocation)).values()) {
    const firstRefusal = calls.find(isRefused);
    if (firstRefusal === undefined) continue;
    // Count a node only if it still returns errors at this deadline. Runs stored by older releases of glomers
    // never qualify, because those releases stopped retrying after a node's first error.
    const deadline = firstRefusal.invocation.time + options.patience;
    const refusals: FailedAttempts[] = [];
    for (const [node, attempts] of Map.groupBy(calls, (call) => call.node)) {
      const [first] = attempts;
      const last = attempts.at(-1);
      if (first === undefined || last === undefined) continue;
      if (last.invocation.time < deadline || !isRefused(last) || isServed(last, options)) continue;
      refusals.push({ node, first, last, attemptCount: attempts.length });
    }
    const minRefusals = options.allowsSingleLeader === true ? nodes.length : 1;
    if (refusals.length >= minRefusals) return refusals;
  }
  return [];
}

/**
 * Whether the node replied with an error. An unanswered request does not count, because it may still succeed.
 * A separate check detects hanging nodes.
 */
function isRefused({ completion }: CompletedCall): boolean {
  const error = readErrorName(completion);
  return error !== "net-timeout" && error !== "interrupted";
}
