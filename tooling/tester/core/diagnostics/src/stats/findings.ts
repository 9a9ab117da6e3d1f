/**
 * Explains an operation type that never succeeded. Maelstrom considers such a run invalid. The story shows
 * only one attempt, because the others usually fail the same way.
 *
 * If nothing succeeded at all, no single handler is to blame. One finding then covers all types, and also
 * shows the last exchange between the nodes.
 */

import { isAskedAgain, readAskedType, type StatsAnalysis, type Tally } from "@gossip-glomers/checkers";
import type { Operation, Run } from "@gossip-glomers/trace";
import { buildCase } from "../cases/build-case.ts";
import { buildFindings } from "../cases/build-findings.ts";
import { listOperationMessageIds } from "../evidence/operations.ts";
import type { Cause } from "../finding/cause.ts";
import type { Finding } from "../finding/finding.ts";
import { explainFailedOperation } from "../replies/failed-operation.ts";
import { listWitnessSteps } from "../steps/witness-steps.ts";
import { type Phrase, phrase } from "../wording/phrase.ts";
import { foundNodeDown, listFailures, listKillsByTest } from "./expected-failures.ts";
import { findLateFailure } from "./late-failure.ts";
import { explainStall } from "./stalled-cluster.ts";

/** @param isUndecided - whether the verdict is unknown because the types succeeded only in the final phase */
export function explainStats(
  run: Run,
  { neverOk }: StatsAnalysis,
  severity: Finding["severity"],
  isUndecided = false,
): readonly Finding[] {
  const tallies = [...neverOk.values()];
  // A `fail` of a type outside `neverOk` may be a valid answer, such as "the queue is empty".
  const hasNothingSucceeded = run.history.every(
    ({ type, f }) => neverOk.has(f) || (type !== "ok" && type !== "fail"),
  );
  if (severity === "error" && hasNothingSucceeded) return explainNeverOk(run, tallies, severity);
  return tallies.flatMap((tally) => explainNeverOk(run, [tally], severity, isUndecided));
}

/**
 * Advises a shorter `--nemesis-interval`. With the default of 10 s, a short run may end before a killed node
 * restarts.
 */
const RESTART_SOONER = phrase("advice-shorter-nemesis-interval");

/** @param tallies - one for each type that the finding covers */
function explainNeverOk(
  run: Run,
  tallies: readonly Tally[],
  severity: Finding["severity"],
  isUndecided = false,
): readonly Finding[] {
  const firstFailures = tallies.flatMap(({ first }) => first ?? []);
  const types = new Set(firstFailures.map(({ f }) => f));
  const isBeforeFinalPhase = isUndecided || isServedOnlyInFinalPhase(run, firstFailures);
  const failures = listFailures(run).filter(({ f, final }) => types.has(f) && !(isBeforeFinalPhase && final));
  const [first] = failures;
  if (first === undefined) return [];
  const late = severity === "error" ? findLateFailure(run, failures) : undefined;
  const example = late?.failure ?? first;
  const explanation = explainFailedOperation(run, example);
  const exchange = late?.exchange ?? [];
  // If the example has no cause of its own, check whether the whole cluster stalled after a lost message.
  const hasCause =
    explanation.lines !== undefined || explanation.steps.some(({ isRootCause }) => isRootCause);
  const stall = exchange.length === 0 || hasCause ? undefined : explainStall(run, example);

  const type = example.f;
  const isOneType = tallies.length === 1;
  const attempts = failures.filter(({ f }) => f === type);
  const downtime = describeDowntime(run, example, attempts);
  const facts: Phrase[] = isUndecided ? [phrase("served-only-at-end", { type })] : [];
  facts.push(introduceExample(run, example, { isFirst: example === first, isOneType }));
  facts.push(...explanation.facts, ...(stall?.facts ?? []), ...downtime.facts);

  // Also cite each type's first failure, because triage uses it to find another finding with the same cause.
  const operations = [...new Set([example, ...firstFailures].map(({ index }) => index))];
  const exchangeSteps = listWitnessSteps(run, { cause: stall, messages: exchange });
  return buildFindings(run, "never-ok", severity, [
    buildCase({
      ...explanation,
      headline: phrase("never-succeeded", {
        type,
        attemptCount: attempts.length,
        ...(!isOneType && { countOfAllTypes: failures.length }),
        ...(isBeforeFinalPhase && { isBeforeFinalPhase }),
      }),
      facts,
      advice: downtime.advice ?? explanation.advice,
      steps: [...explanation.steps, ...exchangeSteps],
      // Use a fixed signature, so that two runs with different examples count as the same failure.
      signature: "first-to-fail",
      at: first.time,
      operations,
      messages: operations.flatMap((index) => listOperationMessageIds(run, index)),
    }),
  ]);
}

/**
 * Whether the final phase has a success that the tallies exclude. The finding must then describe only the
 * earlier requests.
 *
 * @param firstFailures - the first failure of each type that the finding covers
 */
function isServedOnlyInFinalPhase(run: Run, firstFailures: readonly Operation[]): boolean {
  if (firstFailures.some(({ final }) => final === true)) return false;
  return run.history.some((op) => {
    if (op.final !== true || op.type !== "ok") return false;
    const type = isAskedAgain(op) ? readAskedType(op) : op.f;
    return firstFailures.some(({ f }) => f === type);
  });
}

function introduceExample(
  run: Run,
  { f: type, index, time }: Operation,
  { isFirst, isOneType }: { readonly isFirst: boolean; readonly isOneType: boolean },
): Phrase {
  const node = run.operationEvents.get(index)?.node;
  const request = { type, ...(node !== undefined && { node }) };
  if (!isFirst) return phrase("still-failing", { ...request, at: time });
  return phrase("first-to-fail", { ...request, ...(isOneType && { isTypeInHeadline: true }) });
}

/**
 * If `example` failed because the test had killed its node, says how many attempts found a node down. "n0 was
 * down" describes only one attempt, but readers could assume that it explains every failure.
 */
function describeDowntime(run: Run, example: Operation, attempts: readonly Operation[]): Cause {
  if (listKillsByTest(run).length === 0 || !foundNodeDown(run, example)) return { facts: [] };
  const count = attempts.filter((attempt) => foundNodeDown(run, attempt)).length;
  const wasMostlyDown = count > attempts.length / 2;
  return {
    facts: attempts.length > 1 ? [phrase("attempts-found-node-down", { name: example.f, count })] : [],
    advice: wasMostlyDown ? RESTART_SOONER : undefined,
  };
}
