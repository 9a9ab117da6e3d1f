/**
 * Finds the request types whose handlers seem to be broken.
 *
 * `stats` requires each type to succeed once. A correct store may reject every cas in a short run, so we let
 * a rejection such as "key does not exist" count as that success. But a broken handler may also reject a
 * missing key, and fail on every other request. So rejections count only if all other failures of the type
 * have an outside cause, such as a fault or a conflict.
 */
import {
  type Call,
  countBefore,
  listFaults,
  type Operation,
  pairCalls,
  type Run,
} from "@gossip-glomers/trace";
import { readErrorName } from "../run/error-name.ts";

/** The errors with which a store aborts a request that conflicts with another. */
const CONFLICT_ERRORS: ReadonlySet<unknown> = new Set(["txn-conflict", "abort", "temporarily-unavailable"]);

/**
 * Returns the functions that never succeeded, and failed at least once for no visible reason.
 *
 * @param isExpected - whether a failure is a refusal, or is exempt for another reason
 */
export function findBrokenFunctions(
  run: Run,
  isExpected: (completion: Operation) => boolean,
): ReadonlySet<string> {
  const calls = pairCalls(run.history).filter(({ invocation }) => invocation.process !== "nemesis");
  const successes = calls.filter(({ completion }) => completion?.type === "ok");
  const working = new Set(successes.map(({ invocation }) => invocation.f));
  if (calls.every(({ invocation }) => working.has(invocation.f))) return new Set();
  const successesByNode = Map.groupBy(successes, ({ completion }) => completion && getNode(run, completion));
  const concurrent = findConcurrentInvocations(calls);
  const broken = new Set<string>();
  for (const { invocation, completion } of calls) {
    if (completion === null || working.has(invocation.f) || broken.has(invocation.f)) continue;
    if (isExpected(completion) || readErrorName(completion) === "interrupted") continue;
    const nodeSuccesses = successesByNode.get(getNode(run, completion)) ?? [];
    if (mayBeUnavailable(run, invocation, completion, nodeSuccesses)) continue;
    // The other request need not succeed: a refused cas holds a lock too, and two requests may abort each
    // other.
    const mayHaveLostConflict = CONFLICT_ERRORS.has(readErrorName(completion)) && concurrent.has(invocation);
    if (!mayHaveLostConflict) broken.add(invocation.f);
  }
  return broken;
}

function getNode(run: Run, { index }: Operation): string | undefined {
  return run.operationEvents.get(index)?.node;
}

/**
 * Whether the node had served no request since its start, or since the latest fault. It may then be cut off,
 * waiting for an election, or a follower.
 *
 * @param successes - the node's successful calls, in the order of their invocations
 */
function mayBeUnavailable(run: Run, start: Operation, end: Operation, successes: readonly Call[]): boolean {
  let position = countBefore(successes, ({ invocation }) => invocation.index, start.index) - 1;
  // Skip the calls that were still in progress.
  while ((successes[position]?.completion?.index ?? -1) > start.index) position--;
  const served = successes[position];
  if (served === undefined) return true;
  return listFaults(run).some(({ from, to }) => from <= end.time && served.invocation.time <= to);
}

/**
 * Returns the invocations of the calls that overlap another call. Expects calls in the order of invocation.
 */
function findConcurrentInvocations(calls: readonly Call[]): ReadonlySet<Operation> {
  const concurrent = new Set<Operation>();
  let latestEnd = -1;
  for (const [position, { invocation, completion }] of calls.entries()) {
    const end = completion?.index ?? Number.POSITIVE_INFINITY;
    const nextStart = calls[position + 1]?.invocation.index ?? Number.POSITIVE_INFINITY;
    if (invocation.index < latestEnd || nextStart < end) concurrent.add(invocation);
    latestEnd = Math.max(latestEnd, end);
  }
  return concurrent;
}
