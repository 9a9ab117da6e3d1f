/**
 * Explains the runs of the g-counter and pn-counter workloads.
 *
 * A run is invalid if no combination of adds gives the total that a read returned. A set's values are unique,
 * but sums are not, so we cannot trace an add through the messages. The search for a cause depends on where
 * the nodes keep the counter: in a key-value service (stored-counter.ts), or among themselves
 * (replicated-counter.ts).
 */
import {
  abbreviate,
  type BoundedRead,
  type CounterAnalysis,
  isPossibleSum,
  type JudgedRead,
  totalOf,
} from "@gossip-glomers/checkers";
import { isService, type Operation, type Run } from "@gossip-glomers/trace";
import { buildCase } from "../cases/build-case.ts";
import { buildFindings, type FindingCase } from "../cases/build-findings.ts";
import { hasFailed, listHandlerExchanges } from "../evidence/handler-exchanges.ts";
import { findHandling } from "../evidence/handling.ts";
import { listOperationMessageIds } from "../evidence/operations.ts";
import { type Cause, pickCaseFields } from "../finding/cause.ts";
import type { Finding } from "../finding/finding.ts";
import type { Quote } from "../finding/story.ts";
import type { WitnessOperation } from "../steps/witness-operation.ts";
import { listWitnessSteps } from "../steps/witness-steps.ts";
import { phrase } from "../wording/phrase.ts";
import {
  isAcknowledged,
  listAdds,
  listAddsAt,
  listCounterNodes,
  mayBePartialSum,
  sumDeltas,
} from "./adds.ts";
import { explainReplicatedCounter } from "./replicated-counter.ts";
import { explainStoredCounter, isCounterInService } from "./stored-counter.ts";
import { warnOfCounter } from "./warnings.ts";

/**
 * The number of indeterminate adds that a finding links to. They matter because they widen the range of
 * acceptable totals.
 */
const MAX_INDETERMINATE_ADDS = 8;

/** Limits the headline's length, because a faulty node may return any value. */
const MAX_TOTAL_CHARS = 24;

export function explainCounter(run: Run, analysis: CounterAnalysis): readonly Finding[] {
  const wrong = analysis.finalReads.filter(({ valid }) => valid === false);
  if (wrong.length === 0) return [...explainEarlierReads(run, analysis), ...warnOfCounter(run, analysis)];
  // Report each wrong total once, even if several nodes returned it.
  const readsByTotal = Map.groupBy(wrong, ({ read }) => `${totalOf(read)}`);
  const cases = [...readsByTotal.values()].flatMap(
    (reads) => buildWrongTotalCase(run, analysis, reads) ?? [],
  );
  const findings = buildFindings(run, "wrong-total", "error", cases);
  // Report the earlier reads too if lost adds explain all the wrong final reads. Lost adds cannot cause an
  // impossible total, so such a total is a separate bug.
  const areAddsOnlyMissing = wrong.every(({ read }) => mayBePartialSum(run, totalOf(read)));
  return areAddsOnlyMissing ? [...findings, ...explainEarlierReads(run, analysis)] : findings;
}

function explainEarlierReads(
  run: Run,
  { impossible, stale, forbidsStaleReads, isByDefinition }: CounterAnalysis,
): readonly Finding[] {
  const impossibleCases = impossible.map((read) => () => buildBoundedCase(run, "impossible-total", read));
  const staleCases = stale.map((read) => () => buildBoundedCase(run, "stale-total", read));
  const advice = forbidsStaleReads ? [] : phrase("advice-mark-final-reads");
  return [
    ...buildFindings(run, "impossible-read", isByDefinition ? "error" : "warning", impossibleCases),
    ...buildFindings(run, "stale-total", "error", staleCases, { advice }),
  ];
}

function buildBoundedCase(
  run: Run,
  id: "impossible-total" | "stale-total",
  { read, lowest, highest }: BoundedRead,
): FindingCase {
  const node = run.operationEvents.get(read.index)?.node ?? null;
  return buildCase({
    headline: phrase(id, { node, total: abbreviate(read.value, MAX_TOTAL_CHARS), min: lowest, max: highest }),
    at: read.time,
    steps: listWitnessSteps(run, { operations: [describeWrongRead(read)] }),
  });
}

/** @param judged the final reads that returned the same wrong total */
function buildWrongTotalCase(
  run: Run,
  { indeterminate }: CounterAnalysis,
  judged: readonly JudgedRead[],
): FindingCase | undefined {
  if (judged[0] === undefined) return undefined;
  const { read: first, sums } = judged[0];
  const reads = judged.map(({ read }) => read);
  const total = `${totalOf(first)}`;
  const nodes = reads.flatMap(({ index }) => run.operationEvents.get(index)?.node ?? []);
  const cause = findCause(run, judged[0]);
  const citesMessage = (cause?.cited ?? []).length > 0;
  const adds = citesMessage ? [] : findFailedAdd(run, first);
  const related = [...reads, ...indeterminate.slice(0, MAX_INDETERMINATE_ADDS)];
  return buildCase({
    headline: phrase("wrong-total", {
      nodes,
      readCount: reads.length,
      total,
      min: sums.lowest,
      max: sums.highest,
    }),
    ...pickCaseFields(cause),
    steps: listWitnessSteps(run, { operations: [describeWrongRead(first), ...adds], cause }),
    label: phrase("label-total", { nodes: [...new Set(nodes)].sort(), readCount: reads.length, total }),
    at: first.time,
    operations: related.map(({ index }) => index),
    messages: related.flatMap(({ index }) => listOperationMessageIds(run, index)),
    details: describeAcknowledgedAdds(run),
  });
}

function describeWrongRead(operation: Operation): WitnessOperation {
  return { operation, request: null, reply: { isWrong: true } };
}

/**
 * Picks an example add for the story: the latest add that the node acknowledged despite a lost or refused
 * message. We check only the handler's last message to each service and to the node that served `read`.
 */
function findFailedAdd(run: Run, read: Operation): readonly WitnessOperation[] {
  const reader = run.operationEvents.get(read.index)?.node;
  const add = run.history.findLast((operation) => {
    if (operation.f !== "add" || operation.type !== "ok" || operation.value === 0) return false;
    const byReceiver = new Map(listHandlerExchanges(run, operation).map((sent) => [sent.request.dest, sent]));
    return [...byReceiver].some(([to, last]) => (to === reader || isService(to)) && hasFailed(last));
  });
  return add === undefined ? [] : [{ operation: add }];
}

function findCause(run: Run, { read: operation, sums }: JudgedRead): Cause | undefined {
  const handling = findHandling(run, operation);
  if (handling === null || listAdds(run).length === 0) return undefined;
  const read = { ...handling, operation, total: Number(totalOf(operation)) };
  if (!isCounterInService(run)) return explainReplicatedCounter(run, read);
  const isAcceptable = (total: number) => isPossibleSum(sums, total) === true;
  return explainStoredCounter(run, read, isAcceptable);
}

/** Lists each node's acknowledged adds, so that the user can check the total by hand. */
function describeAcknowledgedAdds(run: Run): readonly Quote[] {
  const sums = [];
  for (const node of listCounterNodes(run)) {
    const adds = listAddsAt(run, node).filter(isAcknowledged);
    if (adds.length > 0) sums.push({ node, count: adds.length, sum: sumDeltas(adds) });
  }
  return sums.length === 0 ? [] : [{ ...phrase("detail-acknowledged-adds", { sums }), repeats: "run" }];
}
