/**
 * Explains the verdict on a history of transactions.
 *
 * The checker supplies *witnesses*: the few operations that demonstrate an anomaly. Each takes three steps:
 *
 * 1. `read-anomalies.ts` and `cycle-anomalies.ts` classify it, under the names of Adya (1999) and Jepsen.
 * 2. `find-cause.ts` searches the trace for what led to it.
 * 3. `explain-anomaly.ts` combines both with the steps of the diagram.
 *
 * One bug usually produces several kinds of anomaly. A replica that misses a write serves stale reads, loses
 * updates and orders its lists differently. So all witnesses form one finding, led by the best explained one.
 */
import type {
  ClientOrder,
  ElleAnomalyName,
  Transaction,
  TransactionAnalysis,
  Validity,
  Witness,
  WitnessGroup,
} from "@gossip-glomers/checkers";
import { lazily, type Run } from "@gossip-glomers/trace";
import { buildFindings } from "../cases/build-findings.ts";
import type { Finding } from "../finding/finding.ts";
import { phrase } from "../wording/phrase.ts";
import { TransactionContext } from "./context.ts";
import { type ExplainedAnomaly, explainWitness } from "./explain-anomaly.ts";
import { explainUncheckedModels, explainUndecidedModels } from "./uncheckable.ts";
import { explainViolation } from "./violations.ts";
import { explainAlteredReplies, findUnwrittenValues, findWarnings } from "./warnings.ts";

/** The search for a cause is slow, so only the earliest witnesses of each kind of anomaly are explained. */
const MAX_WITNESSES_PER_GROUP = 4;

/** How many cases a finding shows besides the first. Any more would mostly be symptoms of the same bug. */
const MAX_FURTHER_CASES = 3;

/**
 * These anomalies point directly to the bug, even if we find no cause in the trace. They may also trigger
 * other anomalies in the run.
 */
const SELF_EXPLANATORY: ReadonlySet<Witness["kind"]> = new Set([
  "internal",
  "aborted-read",
  "duplicate-element",
]);

/** Elle's names for cycles, such as G0, G1c, G-single-item, G2-item and PL-1-cycle-exists. */
const CYCLE_NAME = /^G(0|1c|-|2)|-cycle-exists$/;

/** A witness that may become the finding's first case. */
interface Candidate {
  readonly witness: Witness;
  /** Elle's names for the anomalies of the witness's group. */
  readonly names: readonly ElleAnomalyName[];
  readonly explain: () => ExplainedAnomaly;
}

export function explainTransactions(
  run: Run,
  analysis: TransactionAnalysis,
  valid: Validity,
): readonly Finding[] {
  const { found, prohibited, violated } = analysis;
  const context = new TransactionContext(run, found, violated?.guarantee.order ?? inferOrder(prohibited));
  if (analysis.isInvalidByAlteredReply === true) return explainAlteredReplies(context, "error");
  if (violated !== null) return explainViolation(context, violated);
  return [
    ...explainUncheckedModels(run, analysis.uncheckedModels),
    ...explainUndecidedModels(run, analysis.undecided),
    ...explainReportedAnomalies(context, analysis, valid),
    ...(valid === false ? findUnwrittenValues(context) : findWarnings(context, analysis)),
  ];
}

/**
 * Returns which earlier writes a read must see under the requested models. "realtime" means all of them, and
 * "process" means only writes by the same process.
 */
function inferOrder(prohibited: ReadonlySet<string>): ClientOrder {
  if (prohibited.has("G-single-item-realtime")) return "realtime";
  return prohibited.has("G-single-item-process") ? "process" : "none";
}

function explainReportedAnomalies(
  context: TransactionContext,
  analysis: TransactionAnalysis,
  valid: Validity,
): readonly Finding[] {
  const groups = listWitnessGroups(analysis);
  const candidates = groups.flatMap((group) => listCandidates(context, group));
  // Show the most actionable witness first: one with an evident cause, or else one with a familiar name.
  const lead =
    candidates.find(({ witness, explain }) => SELF_EXPLANATORY.has(witness.kind) || explain().hasCause) ??
    candidates.find(({ explain }) => explain().hasCommonName) ??
    candidates[0];
  if (lead === undefined) return explainWithoutWitness(context.run, analysis, valid);

  // One wrong reply may be a witness of several anomalies, but it counts once.
  const byReader = new Map<Transaction, Candidate>([[lead.witness.reader, lead]]);
  for (const candidate of candidates) {
    if (!byReader.has(candidate.witness.reader)) byReader.set(candidate.witness.reader, candidate);
  }
  const furtherCases = [...byReader.values()].slice(1, 1 + MAX_FURTHER_CASES).map(({ explain }) => explain);

  // List the lead's names first, because the first name becomes the finding's kind.
  const names = [...new Set([...lead.names, ...analysis.reported.keys()])];
  const leadCase = { ...lead.explain(), details: [phrase("detail-elle-names", { names })] };
  const omittedCount = countWrongReplies(groups) - 1 - furtherCases.length;
  const [kind] = names;
  if (kind === undefined) return [];
  return buildFindings(context.run, kind, "error", [leadCase, ...furtherCases], { omittedCount });
}

function listCandidates(context: TransactionContext, { names, witnesses }: WitnessGroup): Candidate[] {
  return witnesses
    .slice(0, MAX_WITNESSES_PER_GROUP)
    .map((witness) => ({ witness, names, explain: lazily(() => explainWitness(context, witness)) }));
}

/**
 * Groups the witnesses by anomaly. The cycles that Elle reports are often long, so they are a last resort. We
 * prefer two-transaction cycles, and anomalies other than cycles.
 */
function listWitnessGroups({ found, reported, prohibited }: TransactionAnalysis): readonly WitnessGroup[] {
  const longCycles: WitnessGroup[] = [];
  const groups: WitnessGroup[] = [];
  for (const [name, cases] of reported) {
    const witnesses = cases.flatMap(({ witness }) => witness ?? []);
    if (witnesses.length === 0) continue;
    witnesses.sort((a, b) => a.reader.completion.index - b.reader.completion.index);
    const group = { names: [name], witnesses, count: witnesses.length };
    if (CYCLE_NAME.test(name)) longCycles.push(group);
    else groups.push(group);
  }
  if ([...reported.keys()].some((name) => CYCLE_NAME.test(name))) {
    const twoCycles = found.findTwoCycles(prohibited);
    if (twoCycles.witnesses.length > 0) groups.push(twoCycles);
  }
  return groups.length > 0 ? groups : longCycles;
}

/**
 * Counts the distinct wrong replies. A reply with several anomalies counts once. Each case without a witness
 * counts as one more reply.
 */
function countWrongReplies(groups: readonly WitnessGroup[]): number {
  const readers = new Set<Transaction>();
  let countWithoutWitness = 0;
  for (const { witnesses, count } of groups) {
    for (const { reader } of witnesses) readers.add(reader);
    countWithoutWitness += count - witnesses.length;
  }
  return readers.size + countWithoutWitness;
}

function explainWithoutWitness(run: Run, { reported }: TransactionAnalysis, valid: Validity) {
  const [kind] = reported.keys();
  if (kind === undefined) return [];
  return buildFindings(run, kind, valid === false ? "error" : "warning", [describeWithoutWitness(kind)]);
}

function describeWithoutWitness(kind: ElleAnomalyName) {
  switch (kind) {
    case "empty-transaction-graph":
      return { headline: phrase("no-dependencies-to-check"), because: [phrase("maelstrom-on-empty-graph")] };
    case "cycle-search-timeout":
      return { headline: phrase("cycle-search-timeout"), because: [phrase("advice-shorter-run")] };
    default:
      return { headline: phrase("cycle-too-long-to-show"), because: [phrase("cycle-has-no-order")] };
  }
}
