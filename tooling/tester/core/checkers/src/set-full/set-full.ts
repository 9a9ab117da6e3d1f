/**
 * Checks broadcast and g-set, and computes both our verdict and Maelstrom's.
 *
 * Our verdict comes from convergence.ts. Maelstrom uses Jepsen's `set-full` checker (MAELSTROM.md 12). That
 * checker only requires the last-invoked read to contain every element. It ignores values that nobody added.
 *
 * Both results use Jepsen's fields. Propagation time affects neither verdict, and is reported as
 * `stable-latencies`.
 */
import {
  type Datum,
  type DatumRecord,
  EdnList,
  keyword,
  type Operation,
  pairCalls,
  type Run,
} from "@gossip-glomers/trace";
import { identityOf } from "../datum/identity.ts";
import { operationRecord } from "../datum/operation-record.ts";
import { quantiles } from "../perf/perf.ts";
import type { CheckOptions } from "../run/check-options.ts";
import { selectVerdict, type Validity, type Verdict } from "../verdict.ts";
import { type Convergence, checkConvergence } from "./convergence.ts";
import { findFinalReads } from "./final-reads.ts";
import {
  buildSetHistory,
  type ElementOutcome,
  type ElementTimeline,
  type SetHistory,
  type SetRead,
} from "./timeline.ts";

const QUANTILES: readonly number[] = [0, 0.5, 0.95, 0.99, 1];
const MAX_WORST_STALE = 8;

export interface SetAnalysis {
  readonly kind: "set-full";
  readonly history: SetHistory;
  /** The outcome of each added element, according to the selected verdict (ours or Maelstrom's). */
  readonly outcomes: readonly ElementOutcome[];
  readonly convergence: Convergence;
  /**
   * Elements that were missing only temporarily. Each was acknowledged or read, and was then absent from a
   * later read. All final reads contain it.
   */
  readonly stale: readonly ElementTimeline[];
  /** Whether a `stale` element makes the run invalid, as with Jepsen's `:linearizable? true`. */
  readonly forbidsStaleReads: boolean;
  /** True for our verdict. False for Maelstrom's, which ignores the anomalies in `convergence`. */
  readonly isByDefinition: boolean;
}

/**
 * @returns Jepsen's fields with latencies in ms, plus `unexpected` if reads returned impossible values
 * @throws {MalformedOperationError} if a read's value is not a list
 */
export function checkSetFull(
  run: Run,
  { maelstromCompat = false, forbidsStaleReads = false }: Partial<CheckOptions> = {},
): Verdict<SetAnalysis> {
  const calls = pairCalls(run.history);
  const history = buildSetHistory(calls);
  const convergence = checkConvergence(calls, history.reads, findFinalReads(run.history, calls));
  const outcomes = history.elements.map(classifyElement);
  const stale = history.elements.filter(
    (timeline) => hasStaleRead(timeline) && !convergence.missing.has(identityOf(timeline.element)),
  );
  const analysis: SetAnalysis = {
    kind: "set-full",
    history,
    outcomes,
    convergence,
    stale,
    forbidsStaleReads: false,
    isByDefinition: false,
  };
  const maelstrom = { valid: decideAsJepsen(outcomes), result: buildResult(outcomes), analysis };
  const definition = judgeByDefinition({ ...analysis, forbidsStaleReads });
  return selectVerdict({ definition, maelstrom }, maelstromCompat);
}

/**
 * Compares history positions, which are exact and need no timestamps. Jepsen compares whole milliseconds
 * instead.
 */
function hasStaleRead({ known, lastAbsent }: ElementTimeline): boolean {
  return known !== null && lastAbsent !== null && known.index < lastAbsent.invocation.index;
}

function decideAsJepsen(outcomes: readonly ElementOutcome[]): Validity {
  if (outcomes.some(({ outcome }) => outcome === "lost")) return false;
  return outcomes.some(({ outcome }) => outcome === "stable") ? true : "unknown";
}

function judgeByDefinition(analysis: SetAnalysis): Verdict<SetAnalysis> {
  const { convergence, stale, forbidsStaleReads } = analysis;
  const { missing, impossible } = convergence;
  const valid = forbidsStaleReads && stale.length > 0 ? false : convergence.valid;
  const outcomes = analysis.outcomes.map((asJepsen): ElementOutcome => {
    const absence = missing.get(identityOf(asJepsen.timeline.element));
    if (absence !== undefined) {
      const timeline = { ...asJepsen.timeline, ...absence };
      return { timeline, outcome: "lost", latency: latencyMs(absence.known, timeline.lastPresent) };
    }
    // Override Jepsen's "lost" outcome. Only a non-final read missed the element, so it may still have been
    // propagating.
    return asJepsen.outcome === "lost" ? { ...asJepsen, outcome: "never-read", latency: null } : asJepsen;
  });
  const unexpected = new EdnList(impossible.map(({ value }) => value));
  const staleElements = new EdnList(stale.map(({ element }) => element));
  const result = {
    ...buildResult(outcomes),
    ...(impossible.length > 0 && { unexpected }),
    ...(forbidsStaleReads && { "stale-count": stale.length, stale: staleElements }),
  };
  return { valid, result, analysis: { ...analysis, outcomes, isByDefinition: true } };
}

function buildResult(outcomes: readonly ElementOutcome[]): DatumRecord {
  const stable = outcomes.filter(({ outcome }) => outcome === "stable");
  const lost = outcomes.filter(({ outcome }) => outcome === "lost");
  const neverRead = outcomes.filter(({ outcome }) => outcome === "never-read");
  const stale = stable.filter(({ latency }) => (latency ?? 0) > 0);

  return {
    "worst-stale": new EdnList(worstStale(stale).map(staleRecord)),
    "duplicated-count": 0,
    "lost-count": lost.length,
    lost: elementList(lost),
    "stable-count": stable.length,
    "stale-count": stale.length,
    stale: elementList(stale),
    "never-read-count": neverRead.length,
    "stable-latencies": latencyQuantiles(stable),
    "attempt-count": outcomes.length,
    "lost-latencies": latencyQuantiles(lost),
    "never-read": elementList(neverRead),
    // Always empty, as in Jepsen, whose duplicate check looks for a count below one and so never matches.
    duplicated: {},
  };
}

function classifyElement(timeline: ElementTimeline): ElementOutcome {
  const { known, lastPresent, lastAbsent } = timeline;
  const presentAt = lastPresent?.invocation.index ?? -1;
  const absentAt = lastAbsent?.invocation.index ?? -1;
  if (known !== null && presentAt > absentAt) {
    return { timeline, outcome: "stable", latency: latencyMs(known, lastAbsent) };
  }
  // A read shows a loss only if it began after the element was known. A read concurrent with the add may
  // legally miss the element.
  if (known !== null && absentAt > presentAt && absentAt > known.index) {
    return { timeline, outcome: "lost", latency: latencyMs(known, lastPresent) };
  }
  return { timeline, outcome: "never-read", latency: null };
}

/**
 * Returns the time from `known` until just after the read was invoked, in whole milliseconds. Returns 0 if
 * `read` is null.
 */
function latencyMs(known: Operation, read: SetRead | null): number {
  if (read === null) return 0;
  return Math.trunc(Math.max(0, read.invocation.time + 1 - known.time) / 1e6);
}

function worstStale(stale: readonly ElementOutcome[]): readonly ElementOutcome[] {
  // Jepsen sorts in ascending order and reverses, which puts the later of two equally stale elements first.
  const ascending = stale.toSorted((a, b) => (a.latency ?? 0) - (b.latency ?? 0));
  return ascending.reverse().slice(0, MAX_WORST_STALE);
}

function staleRecord({ timeline, outcome, latency }: ElementOutcome): Datum {
  const { element, known, lastAbsent } = timeline;
  return {
    element,
    outcome: keyword(outcome),
    "stable-latency": latency,
    "lost-latency": null,
    known: known === null ? null : operationRecord(renameToAdd(known)),
    "last-absent": lastAbsent === null ? null : operationRecord(lastAbsent.invocation),
  };
}

/** Maelstrom renames `broadcast` to `add` before checking, and its results show the new name. */
function renameToAdd(operation: Operation): Operation {
  return operation.f === "broadcast" ? { ...operation, f: "add" } : operation;
}

function elementList(outcomes: readonly ElementOutcome[]): EdnList {
  return new EdnList(outcomes.map(({ timeline }) => timeline.element));
}

/** Maps each quantile to its latency. Returns undefined, which omits the field, if there are no outcomes. */
function latencyQuantiles(outcomes: readonly ElementOutcome[]): DatumRecord[string] {
  if (outcomes.length === 0) return undefined;
  const latencies = outcomes.flatMap(({ latency }) => latency ?? []);
  const values = quantiles(latencies, QUANTILES);
  return new Map(QUANTILES.map((quantile, position) => [quantile, values[position] ?? 0]));
}
