/** Explains duplicate ids, and ids that Maelstrom cannot compare. */
import { lazily, type Run, type UniqueIdsAnalysis, type Validity } from "@gossip-glomers/checkers";
import type { Operation } from "@gossip-glomers/history";
import { operationMessageIds } from "../evidence/operations.ts";
import { buildCase } from "../finding/build-case.ts";
import { buildFindings } from "../finding/build-findings.ts";
import type { Finding } from "../finding.ts";
import { claimSteps } from "../steps/claim-steps.ts";
import { replyStep, requestStep } from "../steps/steps.ts";
import { historyValue, phrase } from "../wording/phrase.ts";
import { givenBy } from "./given.ts";
import { whyDuplicates } from "./why-duplicate.ts";

/** So many of the operations that were given one id are told. */
const MOST_TOLD = 3;

/** Where the verdict is unknown, only the reason for that is reported. */
export function explainUniqueIds(
  run: Run,
  { duplicates, acknowledged, incomparable }: UniqueIdsAnalysis,
  valid: Validity,
): readonly Finding[] {
  return [
    ...(valid === "unknown" ? [] : duplicated(run, duplicates, acknowledged)),
    ...(incomparable === null ? [] : explainIncomparable(run, incomparable)),
  ];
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
    const nodes = [
      ...new Set(operations.flatMap(({ index }) => run.operationEvents.get(index)?.node ?? [])),
    ].sort();
    const value = historyValue(operations[0]?.value ?? null);
    const [first, second] = told.flatMap((operation) => ids().get(operation) ?? []);
    const { claims, advice } = why()(first, second);
    const shown = claimSteps(run, claims);
    const answers = told.flatMap((operation, turn) => [
      requestStep(run, operation),
      replyStep(run, operation, { isWrong: turn > 0, isGuilty: turn === 1 && shown.length === 0 }),
    ]);
    return {
      ...buildCase({
        headline: { kind: "given-out-again", nodes, value, count: operations.length },
        ...{ claims, advice, steps: [...shown, ...answers], at: operations[1]?.time ?? 0 },
      }),
      // One node that repeats itself need not know of the others.
      node: nodes.length === 1 ? (nodes[0] ?? null) : null,
      operations: told.map(({ index }) => index),
      messages: told.flatMap(({ index }) => operationMessageIds(run, index)),
    };
  });
  return buildFindings(run, "duplicate-id", "error", anomalies);
}

function explainIncomparable(run: Run, between: readonly [Operation, Operation]): readonly Finding[] {
  const values = between.map(({ value }) => historyValue(value));
  return buildFindings(run, "incomparable-ids", "warning", [
    {
      headline: phrase("ids-of-different-types", { values }),
      because: [phrase("advice-ids-of-one-type")],
      steps: between.flatMap((operation) => [requestStep(run, operation), replyStep(run, operation)]),
      at: between[1].time,
      operations: between.map(({ index }) => index),
    },
  ]);
}
