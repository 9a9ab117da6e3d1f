/**
 * Runs all checkers on one run, and combines their verdicts into the map that Maelstrom writes to results.edn
 * (MAELSTROM.md 17.1).
 */
import { type DatumRecord, lazily, type Nanoseconds, type Run, runOfHistory } from "@gossip-glomers/trace";
import { checkAvailability, type RequiredAvailability } from "../availability/availability.ts";
import { validityDatum } from "../datum/validity.ts";
import { checkExceptions } from "../exceptions/exceptions.ts";
import { selectPartBeforeAskingAgain } from "../final-phase/asking-again.ts";
import { checkFinalPhase, type FinalPhaseOptions } from "../final-phase/final-phase.ts";
import { type OfficialPart, selectOfficialPart } from "../final-phase/official-part.ts";
import { checkNet } from "../net/net.ts";
import { countServerBytes } from "../net/server-bytes.ts";
import { checkMistakes } from "../node-faults/mistakes.ts";
import { checkNodeFaults } from "../node-faults/node-faults.ts";
import { checkPerf } from "../perf/perf.ts";
import type { CheckOptions } from "../run/check-options.ts";
import { type BothVerdicts, mergeValidity, type Validity, type Verdict } from "../verdict.ts";
import type { WorkloadAnalysis } from "./analysis.ts";
import { judgeStats, type StatsOptions } from "./judge-stats.ts";
import { type PartVerdict, runChecker } from "./part-verdict.ts";

/** The checker of a workload: a pure function of a run. */
export type Checker = (run: Run, options: CheckOptions) => Verdict<WorkloadAnalysis>;

export interface JudgeOptions extends StatsOptions {
  /** The value of `--availability`. */
  readonly availability: RequiredAvailability;
  /**
   * The script lines and the kinds of random fault that never fired. If there are any, the run cannot be
   * valid, because the requested test did not take place.
   */
  readonly unfired?: readonly string[];
  /** Set if the run had a final phase. */
  readonly finalPhaseRules?: Omit<FinalPhaseOptions, "maelstromCompat">;
}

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
  /**
   * The message counts and latencies cover the run up to this time. Undefined if they cover the whole run.
   */
  readonly figuresEnd?: Nanoseconds | undefined;
}

/**
 * The slices of a run that the checkers examine. The final phase is our addition, so some checkers exclude
 * it.
 */
interface RunSlices {
  /** The run without the retries at the end of the final phase (asking-again.ts). */
  readonly run: Run;
  /** The part that Maelstrom's test also has. Undefined if that is the whole run. */
  readonly official: OfficialPart | undefined;
  /** The run without any operation of the final phase, whose retries would skew the success rate. */
  readonly forAvailability: Run;
}

function sliceRun(wholeRun: Run, { finalPhaseRules }: JudgeOptions): RunSlices {
  const beforeRetries = selectPartBeforeAskingAgain(wholeRun);
  const run = beforeRetries === undefined ? wholeRun : { ...wholeRun, history: beforeRetries.history };
  if (finalPhaseRules === undefined) return { run, official: beforeRetries, forAvailability: run };
  return {
    run,
    official: finalPhaseRules.asksMaelstromsReads === true ? beforeRetries : selectOfficialPart(run),
    forAvailability: runOfHistory(run.history.filter(({ final }) => final !== true)),
  };
}

/** Judges a run with the workload-specific checker and the common checkers. */
export function judge(wholeRun: Run, checkWorkload: Checker, options: JudgeOptions): RunVerdict {
  const { maelstromCompat, origin = "glomers", finalPhaseRules } = options;
  const { run, official, forAvailability } = sliceRun(wholeRun, options);
  const forStats = official === undefined ? run : { ...run, history: official.history };
  const parts = new Map<string, PartVerdict>([
    // In Maelstrom, perf and timeline only draw pictures, so they always pass.
    ["perf", checkPerf()],
    ["timeline", { valid: true, result: {}, analysis: null }],
    ["exceptions", runChecker(() => checkExceptions(run))],
    ["stats", judgeStats(forStats, wholeRun, options)],
    [
      "availability",
      runChecker(() => checkAvailability(forAvailability, options.availability, options.isAnswer)),
    ],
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
  // In another tool's run, node faults are only warnings. Maelstrom stopped reading from the faulty node
  // during the run, so the history already shows the consequences.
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

/** Switches from our verdict to Maelstrom's, or vice versa. Used to compare a run with its stored result. */
export function otherVerdict(verdict: RunVerdict): RunVerdict {
  const parts = new Map<string, PartVerdict>();
  for (const [name, part] of verdict.parts) {
    parts.set(name, part.other === undefined ? part : { ...part.other, analysis: null });
  }
  const valid = mergeValidity([verdict.nodeFaults, ...parts.values()].map((part) => part.valid));
  return { ...verdict, valid, parts };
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
