/**
 * Runs all checkers on one run, and combines their verdicts into the map that Maelstrom writes to results.edn
 * (MAELSTROM.md 17.1).
 */
import {
  type DatumRecord,
  lazily,
  type Nanoseconds,
  type Operation,
  type Run,
  runOfHistory,
} from "@gossip-glomers/trace";
import { checkAvailability, type RequiredAvailability } from "../availability/availability.ts";
import { validityDatum } from "../datum/validity.ts";
import { checkExceptions } from "../exceptions/exceptions.ts";
import { isAskedAgain, selectPartBeforeAskingAgain } from "../final-phase/asking-again.ts";
import { checkFinalPhase, type FinalPhaseOptions } from "../final-phase/final-phase.ts";
import { selectOfficialPart } from "../final-phase/official-part.ts";
import { readAskedType } from "../final-phase/refusals.ts";
import { ModelError } from "../model/model-error.ts";
import { checkNet } from "../net/net.ts";
import { countServerBytes } from "../net/server-bytes.ts";
import { checkMistakes } from "../node-faults/mistakes.ts";
import { checkNodeFaults } from "../node-faults/node-faults.ts";
import { checkPerf } from "../perf/perf.ts";
import type { CheckOptions } from "../run/check-options.ts";
import { MalformedOperationError } from "../run/malformed-operation.ts";
import { checkStats } from "../stats/stats.ts";
import { findBrokenFunctions } from "../stats/unexplained-failures.ts";
import { type BothVerdicts, mergeValidity, selectVerdict, type Validity, type Verdict } from "../verdict.ts";
import type { AnyAnalysis, WorkloadAnalysis } from "./analysis.ts";

/** The checker of a workload: a pure function of a run. */
export type Checker = (run: Run, options: CheckOptions) => Verdict<WorkloadAnalysis>;

export interface JudgeOptions extends CheckOptions {
  /** The value of `--availability`. */
  readonly availability: RequiredAvailability;
  /** Whether a failed operation got a regular answer, such as "already locked". That counts as success. */
  readonly isAnswer?: (completion: Operation) => boolean;
  /**
   * Whether an operation failed because of the current state, like a cas mismatch. Our verdict counts such
   * failures as successes in `stats`, because the workload's checker verifies them, unless
   * `findBrokenFunctions` lists their function. Maelstrom's verdict counts them as failures.
   */
  readonly isRefusal?: (completion: Operation) => boolean;
  /** Whether the test itself caused an operation to fail. This counts as a success in `stats`. */
  readonly isExempt?: (completion: Operation) => boolean;
  /** The script lines and kinds of random fault that never fired. With any, the requested test did not take place. */
  readonly unfired?: readonly string[];
  /** Whether this is a challenge's official test, which must satisfy Maelstrom's `stats` too. */
  readonly isOfficialTest?: boolean;
  /** Set if the run had a final phase. */
  readonly finalPhaseRules?: Omit<FinalPhaseOptions, "maelstromCompat">;
}

/** The verdict of any checker. Its analysis is null if the checker only counts, or if it threw. */
export type PartVerdict = Verdict<AnyAnalysis | null>;

export interface RunVerdict {
  readonly valid: Validity;
  /** Each checker's verdict. The names and the order match Maelstrom's, and our own checkers come last. */
  readonly parts: ReadonlyMap<string, PartVerdict>;
  /** Protocol violations. They count towards `valid`, but results.edn has no part for them. */
  readonly nodeFaults: PartVerdict;
  /** Our verdict and Maelstrom's if they differ, and otherwise null. */
  readonly disagreement: BothVerdicts<Validity> | null;
  /**
   * Returns the size of the server-to-server messages that `net` counts, or null if there is only a history.
   * Lazy, because extra tests, sweeps and the shrinker do not need it.
   */
  readonly countServerBytes: () => number | null;
  /** When the part of the run ends that the figures describe. Undefined if they describe all of it. */
  readonly figuresEnd?: Nanoseconds | undefined;
}

/** Judges a run with the workload-specific checker and the common checkers. */
export function judge(wholeRun: Run, checkWorkload: Checker, options: JudgeOptions): RunVerdict {
  const { maelstromCompat, origin = "glomers", finalPhaseRules } = options;
  const earlierPart = selectPartBeforeAskingAgain(wholeRun);
  const run = earlierPart === undefined ? wholeRun : { ...wholeRun, history: earlierPart.history };
  // Exclude the final phase from availability. It has its own checker, and its retries would skew the success
  // rate.
  const counted =
    finalPhaseRules === undefined ? run : runOfHistory(run.history.filter(({ final }) => final !== true));
  const extendsMaelstromsRun = finalPhaseRules !== undefined && finalPhaseRules.asksMaelstromsReads !== true;
  const official = extendsMaelstromsRun ? selectOfficialPart(run) : earlierPart;
  const parts = new Map<string, PartVerdict>([
    // In Maelstrom, perf and timeline only draw pictures, so they always pass.
    ["perf", checkPerf()],
    ["timeline", { valid: true, result: {}, analysis: null }],
    ["exceptions", runChecker(() => checkExceptions(run))],
    [
      "stats",
      judgeStats(official === undefined ? run : { ...run, history: official.history }, wholeRun, options),
    ],
    ["availability", runChecker(() => checkAvailability(counted, options.availability, options.isAnswer))],
  ]);
  // Omit `net` for a history without messages, where zero counts would be misleading.
  const hasMessages = run.events.length > 0;
  if (hasMessages) {
    const net = runChecker(() => checkNet(run, official));
    parts.set("net", net);
  }
  const workload = runChecker(() => checkWorkload(run, options));
  parts.set("workload", workload);
  if (finalPhaseRules !== undefined) {
    const finalPhase = runChecker(() => checkFinalPhase(wholeRun, { ...finalPhaseRules, maelstromCompat }));
    parts.set("final-phase", finalPhase);
  }
  const mistakes = checkMistakes(wholeRun, options);
  if (mistakes !== null) parts.set("mistakes", mistakes);
  const { unfired = [] } = options;
  if (unfired.length > 0) parts.set("faults", { valid: "unknown", result: { unfired }, analysis: null });
  // In another tool's run, node faults are only warnings. Maelstrom stopped reading from the faulty node during
  // the run, so the history already shows the consequences.
  const faultOptions = { ...options, maelstromCompat: maelstromCompat || origin !== "glomers" };
  const nodeFaults = runChecker(() => checkNodeFaults(wholeRun, faultOptions, official?.end));

  const verdicts = [nodeFaults, ...parts.values()];
  const valid = mergeValidity(verdicts.map((verdict) => verdict.valid));
  const otherValid = mergeValidity(verdicts.map((verdict) => (verdict.other ?? verdict).valid));
  const both = maelstromCompat
    ? { definition: otherValid, maelstrom: valid }
    : { definition: valid, maelstrom: otherValid };
  return {
    valid,
    parts,
    nodeFaults,
    disagreement: valid === otherValid ? null : both,
    figuresEnd: official?.end,
    countServerBytes: lazily(() => (hasMessages ? countServerBytes((official ?? run).events) : null)),
  };
}

/** @param run - Maelstrom's part of `wholeRun` */
function judgeStats(run: Run, wholeRun: Run, options: JudgeOptions): PartVerdict {
  const { isAnswer, isExempt, isRefusal, origin, maelstromCompat } = options;
  const isAcceptable = (op: Operation): boolean => isAnswer?.(op) === true || isExempt?.(op) === true;
  const isExpected = (op: Operation): boolean => isAcceptable(op) || isRefusal?.(op) === true;
  const check = (counts: (op: Operation) => boolean): PartVerdict => {
    const stats = runChecker(() => checkStats(run, counts));
    if (origin !== "bare history") return stats;
    // In Maelstrom's workloads, every operation type should succeed at least once. A standalone history makes
    // no such promise, but it proves nothing unless some operation succeeded.
    const hasSuccess = run.history.some((op) => op.process !== "nemesis" && (op.type === "ok" || counts(op)));
    return { ...stats, valid: hasSuccess || "unknown" };
  };
  const broken = isRefusal === undefined ? new Set() : findBrokenFunctions(run, isExpected);
  const maelstrom = check((op) => isAcceptable(op) && !broken.has(op.f));
  if (maelstrom.valid === true && isRefusal === undefined) return maelstrom;
  const strict = check((op) => isExpected(op) && !broken.has(op.f));
  // A short run, or one with a long fault, may give a correct node no chance before the final phase. A success
  // in that phase is no pass either, because the phase has no faults and little latency.
  const isServedAtEnd =
    strict.valid === false &&
    strict.analysis?.kind === "stats" &&
    options.isOfficialTest !== true &&
    [...strict.analysis.neverOk.keys()].every((f) => succeedsInFinalPhase(f, wholeRun, isAnswer));
  const definition: PartVerdict = isServedAtEnd
    ? { ...strict, valid: "unknown", result: { ...strict.result, "served-only-at-end?": true } }
    : strict;
  return selectVerdict({ definition, maelstrom }, maelstromCompat);
}

function succeedsInFinalPhase(f: string, { history }: Run, isAnswer: JudgeOptions["isAnswer"]): boolean {
  return history
    .filter((op) => op.final === true && (op.type === "ok" || isAnswer?.(op) === true))
    .some((op) => (isAskedAgain(op) ? readAskedType(op) : op.f) === f);
}

/** Switches from our verdict to Maelstrom's, or vice versa. Used to compare a run with its stored result. */
export function otherVerdict(verdict: RunVerdict): RunVerdict {
  const parts = new Map<string, PartVerdict>();
  for (const [name, part] of verdict.parts) {
    parts.set(name, part.other === undefined ? part : { ...part.other, analysis: null });
  }
  const valid = mergeValidity([verdict.nodeFaults, ...parts.values()].map((part) => part.valid));
  return { ...verdict, valid, parts };
}

/** Turns an exception into an unknown verdict, so that the other checkers' results survive. */
function runChecker(check: () => PartVerdict): PartVerdict {
  try {
    return check();
  } catch (error) {
    if (error instanceof MalformedOperationError) {
      return {
        valid: "unknown",
        result: { error: error.message },
        analysis: { kind: "malformed-operation", error },
      };
    }
    if (error instanceof ModelError) {
      return { valid: "unknown", result: { error: error.message }, analysis: { kind: "model-error", error } };
    }
    const text = error instanceof Error ? (error.stack ?? error.message) : String(error);
    return { valid: "unknown", result: { error: text }, analysis: null };
  }
}

/** These parts have `:valid?` as their last field. The others have it first. */
const VALID_LAST: ReadonlySet<string> = new Set(["perf", "net"]);

/**
 * Returns results.edn as Maelstrom would write it, plus `:verdicts` if our verdict differs from Maelstrom's.
 */
export function resultsDatum({ valid, parts, disagreement }: RunVerdict): DatumRecord {
  const entries = [...parts].map(([name, verdict]) => [name, partDatum(name, verdict)]);
  if (disagreement !== null) {
    const { definition, maelstrom } = disagreement;
    entries.push([
      "verdicts",
      { definition: validityDatum(definition), maelstrom: validityDatum(maelstrom) },
    ]);
  }
  return { ...Object.fromEntries(entries), "valid?": validityDatum(valid) };
}

function partDatum(name: string, { valid, result }: Verdict): DatumRecord {
  const validity = validityDatum(valid);
  return VALID_LAST.has(name) ? { ...result, "valid?": validity } : { "valid?": validity, ...result };
}
