/**
 * A failure may need more operations than its finding cites. This module guesses the extra operations. A
 * correct guess saves many long runs of delta debugging.
 */

import type { ScriptedOperation } from "@gossip-glomers/simulator";
import type { CompletedRun } from "../run/run-test.ts";
import { findCompletions } from "./cited-operations.ts";
import { type Edit, removeOperations } from "./edits.ts";
import { getRun } from "./extract-script.ts";
import { groupByCitation, guessKeys } from "./witness.ts";

/** How many operations to keep around the cited ones. */
const NEIGHBOUR_COUNTS = [8, 32];

/**
 * Lists edits that keep the cited operations and a growing number of neighbours (operations that started
 * around the same time). For each count, we try three sets of neighbours:
 *
 * 1. Updates of a cited key.
 * 2. Any operations.
 * 3. The first set, plus updates with an unknown outcome. A fault has probably left those half done.
 */
export function listNeighbourEdits(run: CompletedRun): readonly Edit[] {
  const { cited, others } = groupByCitation(run);
  const completions = findCompletions(getRun(run.outcome), run.options);
  const citedKeys = findCitedKeys(run, cited);
  const mayUpdate = (operation: ScriptedOperation): boolean =>
    operation.f !== "read" && completions.get(operation)?.type !== "fail";
  const usesCitedKey = ({ value }: ScriptedOperation): boolean =>
    citedKeys.size === 0 || guessKeys(value).some((key) => citedKeys.has(key));

  const nearestFirst = sortByDistance(others, cited);
  const updates = nearestFirst.filter(mayUpdate);
  const updatesOfCitedKeys = updates.filter(usesCitedKey);
  const unknownUpdates = updates.filter((operation) => completions.get(operation)?.type === "info");
  const guesses = NEIGHBOUR_COUNTS.flatMap((count) => [
    updatesOfCitedKeys.slice(0, count),
    nearestFirst.slice(0, count),
    [...updatesOfCitedKeys.slice(0, count), ...unknownUpdates.slice(0, count)],
  ]);

  const keepOnly = (kept: readonly ScriptedOperation[]): Edit =>
    removeOperations(others.filter((operation) => !kept.includes(operation)));
  // Try no neighbours first, and all updates last.
  return [keepOnly([]), ...guesses.map(keepOnly), keepOnly(updates)];
}

function findCitedKeys({ outcome }: CompletedRun, cited: readonly ScriptedOperation[]): ReadonlySet<string> {
  if (cited.length > 0) return new Set(cited.flatMap(({ value }) => guessKeys(value)));
  if (outcome.kind === "crashed") return new Set();
  // The finding cites only final reads, which are not in the script, so take their keys from the history.
  const { run, findings } = outcome.judged;
  const citedIndices = findings[0]?.operations ?? [];
  const finalReads = run.history.filter(({ index }) => citedIndices.includes(index));
  return new Set(finalReads.flatMap(({ value }) => guessKeys(value)));
}

/** Sorts operations by the time to the nearest cited one. If none is cited, sorts by the time to the last operation. */
function sortByDistance(
  operations: readonly ScriptedOperation[],
  cited: readonly ScriptedOperation[],
): readonly ScriptedOperation[] {
  const times = cited.length > 0 ? cited.map(({ at }) => at) : [operations.at(-1)?.at ?? 0];
  const measureDistance = ({ at }: ScriptedOperation): number =>
    Math.min(...times.map((time) => Math.abs(time - at)));
  return operations.toSorted((a, b) => measureDistance(a) - measureDistance(b));
}
