/**
 * A failure may need more operations than its finding cites. This module guesses the extra operations. A
 * correct guess saves many long runs of delta debugging.
 */

import type { ScriptedOperation } from "@gossip-glomers/simulator";
import type { CompletedRun } from "../run/run-test.ts";
import { type Edit, removeOperations } from "./edits.ts";
import { findCompletions, getRun } from "./extract-script.ts";
import { guessKeys, partitionOperations } from "./witness.ts";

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
  const { cited, others } = partitionOperations(run);
  const { history } = getRun(run.outcome);
  const completions = findCompletions(getRun(run.outcome), run.options);
  // If the finding cites only final reads, which are not in the script, take their keys from the history.
  const citedIndices =
    run.outcome.kind === "judged" ? (run.outcome.judged.findings[0]?.operations ?? []) : [];
  const citedValues = cited.length > 0 ? cited : history.filter(({ index }) => citedIndices.includes(index));
  const citedKeys = new Set(citedValues.flatMap(({ value }) => guessKeys(value)));
  const mayUpdate = (operation: ScriptedOperation): boolean =>
    operation.f !== "read" && completions.get(operation)?.type !== "fail";
  const isRelated = (operation: ScriptedOperation): boolean =>
    mayUpdate(operation) &&
    (citedKeys.size === 0 || guessKeys(operation.value).some((key) => citedKeys.has(key)));

  const times = cited.length > 0 ? cited.map(({ at }) => at) : [others.at(-1)?.at ?? 0];
  const measureDistance = ({ at }: ScriptedOperation): number =>
    Math.min(...times.map((time) => Math.abs(time - at)));
  const nearestFirst = others.toSorted((a, b) => measureDistance(a) - measureDistance(b));
  const related = nearestFirst.filter(isRelated);
  const unknown = nearestFirst.filter(
    (operation) => mayUpdate(operation) && completions.get(operation)?.type === "info",
  );
  const keepOnly = (kept: readonly ScriptedOperation[]): Edit =>
    removeOperations(others.filter((operation) => !kept.includes(operation)));
  const guesses = NEIGHBOUR_COUNTS.flatMap((count) => [
    related.slice(0, count),
    nearestFirst.slice(0, count),
    [...related.slice(0, count), ...unknown.slice(0, count)],
  ]);
  return [[], ...guesses, others.filter(mayUpdate)].map(keepOnly);
}
