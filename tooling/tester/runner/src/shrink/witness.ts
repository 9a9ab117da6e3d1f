/** Guesses which scripted operations a failure needs, so that the shrinker removes those last. */

import type { ScriptedOperation } from "@gossip-glomers/simulator";
import { type Datum, isRecord, isVector, printEdn } from "@gossip-glomers/trace";
import type { CompletedRun } from "../run/run-test.ts";
import { getScript } from "./changes.ts";
import { findCitedTimes, findCompletions } from "./cited-operations.ts";
import { getRun } from "./extract-script.ts";

interface OperationGroups {
  /** The operations that the finding cites, and the updates that set up their keys. */
  readonly cited: readonly ScriptedOperation[];
  readonly others: readonly ScriptedOperation[];
}

export function groupByCitation(run: CompletedRun): OperationGroups {
  const { operations } = getScript(run.options);
  const citedTimes = findCitedTimes(run);
  const cited = operations.filter(({ at }) => citedTimes.has(at));
  const needed = new Set([...cited, ...listSetupUpdates(run, cited)]);
  return {
    cited: operations.filter((operation) => needed.has(operation)),
    others: operations.filter((operation) => !needed.has(operation)),
  };
}

/**
 * Lists the updates that gave a register its last agreed value before the cited operations: a write, and each
 * successful cas since. Without them, a stale read turns into a missing key, which is a different failure.
 */
function listSetupUpdates(
  run: CompletedRun,
  cited: readonly ScriptedOperation[],
): readonly ScriptedOperation[] {
  if (!run.workload.checksLinearizability) return [];
  const start = Math.min(...cited.map(({ at }) => at));
  const keys = new Set(cited.flatMap(({ value }) => guessKeys(value)));
  let updates: ScriptedOperation[] = [];
  for (const [operation, completion] of findCompletions(getRun(run.outcome), run.options)) {
    if (operation.at >= start || completion?.type !== "ok") continue;
    if (!guessKeys(operation.value).some((key) => keys.has(key))) continue;
    if (operation.f === "write") updates = [operation];
    if (operation.f === "cas") updates.push(operation);
  }
  return updates;
}

/** Recognises `{:key k}`, `[k v]` and transactions such as `[[:r k nil]]`. A wrong guess only wastes a run. */
export function guessKeys(value: Datum): readonly string[] {
  if (isRecord(value) && value.key !== undefined) return [printEdn(value.key)];
  if (!isVector(value)) return [];
  const microOps = value.filter(isVector);
  const keys = microOps.length === value.length ? microOps.map(([, key = null]) => key) : value.slice(0, 1);
  return keys.map((key) => printEdn(key));
}
