import {
  type CounterTotals,
  deltaOf,
  groupBy,
  includes,
  pairCalls,
  type Run,
  totalOf,
} from "@gossip-glomers/checkers";
import { operationMessageIds } from "../evidence/operations.ts";
import { buildCase } from "../finding/build-case.ts";
import { buildFindings, type FindingCase } from "../finding/build-findings.ts";
import type { Finding } from "../finding.ts";
import { claimSteps } from "../steps/claim-steps.ts";
import { replyStep } from "../steps/steps.ts";
import type { Claim } from "../wording/claim.ts";
import { type Phrase, phrase } from "../wording/phrase.ts";
import { whyAmongNodes } from "./among-nodes.ts";
import { whyAtService } from "./at-service.ts";
import { type Sums, sumOf, sumsOf } from "./heard.ts";

export function explainCounter(run: Run, totals: CounterTotals): readonly Finding[] {
  return [
    ...undecided(run, totals),
    ...wrongTotals(run, totals),
    ...noFinalRead(run, totals),
    ...disagreement(run, totals),
    // Of a counter that is wrong in the end they say nothing new.
    ...(totals.wrong.length === 0 ? impossibleReads(run) : []),
  ];
}

function undecided(run: Run, { acceptable, indeterminate }: CounterTotals): readonly Finding[] {
  const [first] = indeterminate;
  if (acceptable !== null || first === undefined) return [];
  const because = [phrase("too-many-indeterminate-adds", { count: indeterminate.length })];
  const sentence = phrase("last-reads-undecided");
  return buildFindings(run, "undecided", "warning", [
    { headline: sentence, because, at: first.time, operations: [first.index] },
  ]);
}

/** So many adds of unknown outcome are named. */
const MOST_INDETERMINATE = 8;

/** Reads of the same wrong value are one anomaly: three nodes that agree on 153 tell one story, not three. */
function wrongTotals(run: Run, { wrong, acceptable, indeterminate }: CounterTotals): readonly Finding[] {
  if (wrong.length === 0) return [];
  const sums = sumsOf(run);
  const isRight = (total: number) => includes(acceptable ?? [], total);
  const nobody = () => ({ claims: [], advice: undefined });
  const causeOf = sums.adds.length === 0 ? nobody : (whyAtService(sums, isRight) ?? whyAmongNodes(sums));
  const byValue = groupBy(wrong, (read) => `${totalOf(read)}`);
  const [least, most] = [acceptable?.[0]?.lowest ?? 0, acceptable?.at(-1)?.highest ?? 0];
  const anomalies = [...byValue].flatMap(([total, reads]): readonly FindingCase[] => {
    const [first] = reads;
    if (first === undefined) return [];
    const nodes = reads.flatMap(({ index }) => run.operationEvents.get(index)?.node ?? []);
    const headline: Claim = { kind: "wrong-total", nodes, reads: reads.length, total, least, most };
    const { claims, advice } = causeOf(first, nodes[0] ?? "", Number(total));
    const operations = [...reads, ...indeterminate.slice(0, MOST_INDETERMINATE)].map(({ index }) => index);
    const story = buildCase({
      headline,
      claims,
      advice,
      steps: [...claimSteps(run, claims), replyStep(run, first, { isWrong: true })],
      label: phrase("label-total", { nodes: [...new Set(nodes)].sort(), reads: reads.length, total }),
      at: first.time,
    });
    const messages = operations.flatMap((index) => operationMessageIds(run, index));
    return [{ ...story, operations, messages, details: sumsInWords(sums) }];
  });
  return buildFindings(run, "wrong-total", "error", anomalies);
}

/** What each node was given, `acknowledged: 24 adds by n0, 51 in total; …`; nothing without a trace. */
function sumsInWords({ adds, items }: Sums): readonly Phrase[] {
  const sums = [...items.keys()].flatMap((node) => {
    const own = adds.flatMap((add) => (add.node === node && Number.isFinite(add.done) ? add.delta : []));
    return own.length === 0 ? [] : { node, count: own.length, sum: sumOf(own) };
  });
  return sums.length === 0 ? [] : [phrase("detail-acknowledged-adds", { sums })];
}

function noFinalRead(run: Run, { finalReads }: CounterTotals): readonly Finding[] {
  if (finalReads.length > 0) return [];
  const hasRead = run.history.some(({ f }) => f === "read");
  const advice = hasRead ? phrase("advice-why-last-reads-failed") : phrase("history-has-no-read");
  const sentence = phrase("no-final-read");
  const because = [phrase("maelstrom-calls-valid"), advice];
  return buildFindings(run, "no-final-read", "warning", [{ headline: sentence, because }]);
}

/** Indeterminate adds can make two different totals acceptable, but not on two nodes after all is quiet. */
function disagreement(run: Run, { finalReads, wrong, acceptable }: CounterTotals): readonly Finding[] {
  const [first] = acceptable === null || wrong.length > 0 ? [] : finalReads;
  const other = finalReads.find((read) => first !== undefined && read.value !== first.value);
  if (first === undefined || other === undefined) return [];
  const answers = [first, other].map((read) => ({
    node: run.operationEvents.get(read.index)?.node ?? null,
    total: String(totalOf(read)),
  }));
  return buildFindings(run, "disagreement", "warning", [
    {
      headline: phrase("totals-differ", { answers }),
      because: [phrase("maelstrom-accepts-both-totals")],
      at: first.time,
      operations: [first.index, other.index],
      steps: [first, other].map((read) => replyStep(run, read, { isWrong: true })),
    },
  ]);
}

/**
 * Reads that no order of the adds allows: more than all positive adds invoked so far, or less than all negative
 * ones. Maelstrom does not look at reads before the last ones.
 */
function impossibleReads(run: Run): readonly Finding[] {
  const failed = new Set(
    pairCalls(run.history).map(({ invocation, completion }) => completion?.type === "fail" && invocation),
  );
  const anomalies: FindingCase[] = [];
  let [lowest, highest] = [0, 0];
  for (const operation of run.history) {
    const { f, type, final, index, time } = operation;
    if (f === "add" && type === "invoke" && !failed.has(operation)) {
      lowest += Math.min(deltaOf(operation), 0);
      highest += Math.max(deltaOf(operation), 0);
    }
    if (f !== "read" || type !== "ok" || final === true) continue;
    const value = totalOf(operation);
    if (value >= lowest && value <= highest) continue;
    const node = run.operationEvents.get(index)?.node ?? null;
    anomalies.push({
      headline: phrase("impossible-total", { node, total: String(value), lowest, highest }),
      at: time,
      operations: [index],
      steps: [replyStep(run, operation, { isWrong: true })],
    });
  }
  return buildFindings(
    run,
    "impossible-read",
    "warning",
    anomalies,
    phrase("advice-maelstrom-judges-last-reads"),
  );
}
