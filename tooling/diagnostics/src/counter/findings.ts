/**
 * Explains the runs of the g-counter and pn-counter workloads.
 *
 * A run is invalid if a final read returns a total that the adds cannot make. Unlike the values of a set,
 * sums repeat, so no add can be followed through the messages. The cause is sought by design instead: the
 * nodes keep the counter in a key-value service (stored-counter.ts), or among themselves
 * (replicated-counter.ts).
 */
import { type CounterTotals, groupBy, includes, type Run, totalOf } from "@gossip-glomers/checkers";
import type { Operation } from "@gossip-glomers/history";
import { findHandling } from "../evidence/handling.ts";
import { operationMessageIds } from "../evidence/operations.ts";
import { buildCase } from "../finding/build-case.ts";
import { buildFindings, type FindingCase } from "../finding/build-findings.ts";
import type { Cause } from "../finding/cause.ts";
import type { Finding } from "../finding.ts";
import { claimSteps } from "../steps/claim-steps.ts";
import { replyStep } from "../steps/steps.ts";
import { type Phrase, phrase } from "../wording/phrase.ts";
import { isAcknowledged, listAdds, listAddsAt, listCounterNodes, sumDeltas } from "./adds.ts";
import { explainReplicatedCounter } from "./replicated-counter.ts";
import { explainStoredCounter, isCounterInService } from "./stored-counter.ts";
import { warnOfDisagreement, warnOfImpossibleReads, warnOfNoFinalRead, warnOfUndecided } from "./warnings.ts";

/** Adds of unknown outcome widen the acceptable range, so a finding links to the first few of them. */
const MAX_INDETERMINATE_ADDS = 8;

export function explainCounter(run: Run, totals: CounterTotals): readonly Finding[] {
  if (totals.wrong.length === 0) {
    return [
      ...warnOfUndecided(run, totals),
      ...warnOfNoFinalRead(run, totals),
      ...warnOfDisagreement(run, totals),
      ...warnOfImpossibleReads(run),
    ];
  }
  // Three nodes that agree on a wrong total are one case, not three.
  const readsByTotal = groupBy(totals.wrong, (read) => `${totalOf(read)}`);
  const cases = [...readsByTotal.values()].flatMap((reads) => buildWrongTotalCase(run, totals, reads) ?? []);
  return buildFindings(run, "wrong-total", "error", cases);
}

/** @param reads the final reads that returned the same wrong total */
function buildWrongTotalCase(
  run: Run,
  totals: CounterTotals,
  reads: readonly Operation[],
): FindingCase | undefined {
  const [first] = reads;
  if (first === undefined) return undefined;
  const total = `${totalOf(first)}`;
  const nodes = reads.flatMap(({ index }) => run.operationEvents.get(index)?.node ?? []);
  // The acceptable totals are a sorted list of intervals.
  const min = totals.acceptable?.[0]?.lowest ?? 0;
  const max = totals.acceptable?.at(-1)?.highest ?? 0;
  const { claims = [], advice } = findCause(run, totals, first) ?? {};
  const related = [...reads, ...totals.indeterminate.slice(0, MAX_INDETERMINATE_ADDS)];
  return buildCase({
    headline: { kind: "wrong-total", nodes, readCount: reads.length, total, min, max },
    claims,
    advice,
    steps: [...claimSteps(run, claims), replyStep(run, first, { isWrong: true })],
    label: phrase("label-total", { nodes: [...new Set(nodes)].sort(), readCount: reads.length, total }),
    at: first.time,
    operations: related.map(({ index }) => index),
    messages: related.flatMap(({ index }) => operationMessageIds(run, index)),
    details: describeAcknowledgedAdds(run),
  });
}

function findCause(run: Run, { acceptable }: CounterTotals, operation: Operation): Cause | undefined {
  const handling = findHandling(run, operation);
  if (handling === null || listAdds(run).length === 0) return undefined;
  const read = { ...handling, operation, total: Number(totalOf(operation)) };
  if (!isCounterInService(run)) return explainReplicatedCounter(run, read);
  return explainStoredCounter(run, read, (total) => includes(acceptable ?? [], total));
}

/** Lets the reader check a total by hand. */
function describeAcknowledgedAdds(run: Run): readonly Phrase[] {
  const sums = [];
  for (const node of listCounterNodes(run)) {
    const adds = listAddsAt(run, node).filter(isAcknowledged);
    if (adds.length > 0) sums.push({ node, count: adds.length, sum: sumDeltas(adds) });
  }
  return sums.length === 0 ? [] : [phrase("detail-acknowledged-adds", { sums })];
}
