/**
 * Finds the request types that fail on a working node. A correct store may refuse every cas of a short run,
 * so a refusal can count as the type's one required success. But a broken handler refuses a missing key too,
 * so refusals count only if something outside the handler explains each of the type's other failures.
 */
import { type Call, listFaults, type Operation, pairCalls, type Run } from "@gossip-glomers/history";
import { readErrorName } from "../run/error-name.ts";

/** The errors with which a store aborts a request that conflicts with another. */
const CONFLICT_ERRORS: ReadonlySet<unknown> = new Set(["txn-conflict", "abort", "temporarily-unavailable"]);

/**
 * Returns the functions that never succeeded, and failed at least once for no visible reason.
 *
 * @param isExpected - whether a failure is a refusal, or excused for another reason
 */
export function findBrokenFunctions(
  run: Run,
  isExpected: (completion: Operation) => boolean,
): ReadonlySet<string> {
  const calls = pairCalls(run.history).filter(({ invocation }) => invocation.process !== "nemesis");
  const successes = calls.filter(({ completion }) => completion?.type === "ok");
  const working = new Set(successes.map(({ invocation }) => invocation.f));
  const broken = new Set<string>();
  for (const { invocation, completion } of calls) {
    if (completion === null || working.has(invocation.f) || broken.has(invocation.f)) continue;
    if (isExpected(completion) || readErrorName(completion) === "interrupted") continue;
    if (mayBeUnavailable(run, invocation, completion, successes)) continue;
    if (!mayHaveLostConflict(invocation, completion, calls)) broken.add(invocation.f);
  }
  return broken;
}

/**
 * Whether the node had served no request since its start, or since the latest fault. It may then be cut off,
 * waiting for an election, or a follower.
 */
function mayBeUnavailable(run: Run, start: Operation, end: Operation, successes: readonly Call[]): boolean {
  const getNode = ({ index }: Operation) => run.operationEvents.get(index)?.node;
  const served = successes.findLast(
    ({ completion }) =>
      completion !== null && completion.index < start.index && getNode(completion) === getNode(end),
  );
  if (served === undefined) return true;
  return listFaults(run).some(({ from, to }) => from <= end.time && served.invocation.time <= to);
}

/** The other request need not succeed: a refused cas holds a lock too, and two requests may abort each other. */
function mayHaveLostConflict(start: Operation, end: Operation, calls: readonly Call[]): boolean {
  if (!CONFLICT_ERRORS.has(readErrorName(end))) return false;
  return calls.some(
    ({ invocation, completion }) =>
      invocation !== start && invocation.index < end.index && start.index < (completion ?? end).index,
  );
}
