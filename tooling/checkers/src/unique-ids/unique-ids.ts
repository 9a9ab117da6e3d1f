/**
 * Unique ids: no two acknowledged ids are equal (MAELSTROM.md section 10.2).
 */

import { type Datum, type Operation, printEdn } from "@gossip-glomers/history";
import { stepsOf } from "../causes/steps.ts";
import { tell } from "../causes/tell.ts";
import { compareData } from "../datum/compare.ts";
import { identityOf } from "../datum/identity.ts";
import { condense } from "../finding/condense.ts";
import { beginning, messagesOf } from "../finding/phrase.ts";
import { answerStep, requestStep } from "../finding/steps.ts";
import { groupBy } from "../get-or-add.ts";
import { lazily } from "../lazily.ts";
import type { CheckOptions } from "../run/checker.ts";
import type { Run } from "../run/run.ts";
import { type Finding, toldLater, type Verdict } from "../verdict.ts";
import { givenBy } from "./given.ts";
import { whyDuplicates } from "./why-duplicate.ts";

/** Maelstrom names so many of the ids that were given out most often. */
const MOST_NAMED = 48;

/** So many of the operations that were given one id are told. */
const MOST_TOLD = 3;

/** Checks a run of the workload unique-ids. */
export function checkUniqueIds(run: Run, options: CheckOptions): Verdict {
  const generations = run.history.filter(({ f, process }) => f === "generate" && process !== "nemesis");
  const acknowledged = generations.filter(({ type }) => type === "ok");
  const holders = groupBy(acknowledged, ({ value }) => identityOf(value));
  const duplicates = [...holders.values()].filter((operations) => operations.length > 1);
  const { ends, unlike } = rangeOf(acknowledged);
  if (unlike !== null && options.maelstromCompat) {
    return {
      valid: "unknown",
      result: { error: "the ids cannot be compared with each other" },
      findings: incomparable(run, unlike),
    };
  }
  const result = {
    "attempted-count": generations.filter(({ type }) => type === "invoke").length,
    "acknowledged-count": acknowledged.length,
    "duplicated-count": duplicates.length,
    duplicated: mostFrequent(duplicates),
    range: unlike === null ? ends : null,
  };
  return toldLater({ valid: duplicates.length === 0, result }, () => [
    ...duplicated(run, duplicates, acknowledged),
    ...(unlike === null ? [] : incomparable(run, unlike)),
  ]);
}

/** The ids that were given out most often and how often, in the ids' natural order. */
function mostFrequent(duplicates: readonly (readonly Operation[])[]): ReadonlyMap<Datum, Datum> {
  const named = duplicates
    .toSorted((left, right) => right.length - left.length)
    .slice(0, MOST_NAMED)
    .map((operations) => [operations[0]?.value ?? null, operations.length] as const);
  return new Map(named.sort(([left], [right]) => compareData(left, right) ?? 0));
}

/**
 * The lowest and the highest id, or two operations whose ids have no order. Null ids do not count, as Jepsen's
 * folds take nil for "none yet"; without any other id both ends are null.
 */
function rangeOf(acknowledged: readonly Operation[]) {
  let ends: readonly [Datum, Datum] = [null, null];
  for (const operation of acknowledged) {
    const { value } = operation;
    if (value === null) continue;
    const [lowest, highest] = [ends[0] ?? value, ends[1] ?? value];
    // The first id is compared with none, as two objects have no order, be they alike.
    const below = lowest === value ? 0 : compareData(value, lowest);
    const above = highest === value ? 0 : compareData(value, highest);
    if (below === null || above === null) {
      const first = acknowledged.find((other) => other.value === lowest) ?? operation;
      return { ends, unlike: [first, operation] as const };
    }
    ends = [below < 0 ? value : lowest, above > 0 ? value : highest];
  }
  return { ends, unlike: null };
}

function duplicated(
  run: Run,
  duplicates: readonly (readonly Operation[])[],
  acknowledged: readonly Operation[],
): readonly Finding[] {
  // The promise is broken when an id is given for the second time.
  const inOrder = duplicates.toSorted(([, one], [, other]) => (one?.index ?? 0) - (other?.index ?? 0));
  const ids = lazily(() => new Map(acknowledged.map((operation) => [operation, givenBy(run, operation)])));
  const why = lazily(() => whyDuplicates(run, [...ids().values()]));
  const anomalies = inOrder.map((operations) => () => {
    const told = operations.slice(0, MOST_TOLD);
    const nodes = [...new Set(operations.flatMap(({ index }) => run.carriers.get(index)?.node ?? []))].sort();
    const text = beginning(printEdn(operations[0]?.value ?? null), 3);
    const [first, second] = told.flatMap((operation) => ids().get(operation) ?? []);
    const { claims, advice } = why()(first, second);
    const shown = stepsOf(run, claims);
    const answers = told.flatMap((operation, turn) => [
      requestStep(run, operation),
      answerStep(run, operation, { isWrong: turn > 0, isGuilty: turn === 1 && shown.length === 0 }),
    ]);
    return {
      ...tell({
        headline: { kind: "given out again", nodes, text, count: operations.length },
        ...{ claims, advice, steps: [...shown, ...answers], at: operations[1]?.time ?? 0 },
      }),
      // One node that repeats itself need not know of the others.
      node: nodes.length === 1 ? (nodes[0] ?? null) : null,
      operations: told.map(({ index }) => index),
      messages: told.flatMap(({ index }) => messagesOf(run, index)),
    };
  });
  return condense(run, "duplicate-id", "error", anomalies);
}

function incomparable(run: Run, between: readonly [Operation, Operation]): readonly Finding[] {
  const [one, other] = between.map(({ value }) => beginning(printEdn(value), 3));
  return condense(run, "incomparable-ids", "warning", [
    {
      sentence: `The ids are of different types: ${one} and ${other}.`,
      because:
        "Maelstrom compares ids and gives no verdict on such a run. Make all of them strings, or all integers.",
      steps: between.flatMap((operation) => [requestStep(run, operation), answerStep(run, operation)]),
      at: between[1].time,
      operations: between.map(({ index }) => index),
    },
  ]);
}
