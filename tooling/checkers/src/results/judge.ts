/**
 * Runs all checkers on one run, and combines the verdict, the findings, and the results as Maelstrom stores them.
 * A checker takes a `Run`, which indexes the events, and returns a `Verdict`.
 */
import { checkAnswers } from "../answers/answers.ts";
import { checkAvailability, type RequiredAvailability } from "../availability/availability.ts";
import { checkExceptions } from "../exceptions/exceptions.ts";
import { condense } from "../finding/condense.ts";
import { sentence } from "../finding/phrase.ts";
import { checkNet } from "../net/net.ts";
import { checkNodeFaults } from "../node-faults/node-faults.ts";
import { checkPerf } from "../perf/perf.ts";
import type { Checker, CheckOptions } from "../run/checker.ts";
import { MalformedOperationError } from "../run/malformed-operation.ts";
import type { Run } from "../run/run.ts";
import { checkStats } from "../stats/stats.ts";
import type { Finding, Verdict } from "../verdict.ts";
import { assembleResults, type Part, type Results } from "./assemble.ts";

export interface JudgeOptions extends CheckOptions {
  /** What `--availability` asks for. */
  readonly availability: RequiredAvailability;
  /**
   * There is a history and nothing else, as Elle and Knossos judge it. That one of its functions never succeeded is then worth a
   * warning; Maelstrom, which knows that they all should, calls a run invalid for it.
   */
  readonly isBareHistory?: boolean;
}

/** Judges a run by the checker of its workload and by those that every workload has. */
export function judge(run: Run, checkWorkload: Checker, options: JudgeOptions): Results {
  const stats = attempt(run, () => checkStats(run));
  const parts: Part[] = [
    // In Maelstrom, perf and timeline only draw pictures, so they always pass.
    { name: "perf", verdict: checkPerf() },
    { name: "timeline", verdict: { valid: true, result: {}, findings: [] } },
    { name: "exceptions", verdict: attempt(run, () => checkExceptions(run)) },
    { name: "stats", verdict: options.isBareHistory === true ? asWarnings(stats) : stats },
    { name: "availability", verdict: attempt(run, () => checkAvailability(run, options.availability)) },
  ];
  // A history alone has no messages, and zeros in their place would mislead.
  if (run.events.length > 0) parts.push({ name: "net", verdict: attempt(run, () => checkNet(run)) });
  parts.push({ name: "workload", verdict: attempt(run, () => checkWorkload(run, options)) });
  // Our own checks, which results.edn has no parts for: protocol violations, and warnings about unusable replies.
  const nodeFaults = attempt(run, () => checkNodeFaults(run, options));
  const answers = attempt(run, () => checkAnswers(run, options));
  return assembleResults(parts, [nodeFaults, answers], (verdict) => findingsOf(run, verdict));
}

function asWarnings({ result, findings }: Verdict): Verdict {
  return { valid: true, result, findings: findings.map((finding) => ({ ...finding, severity: "warning" })) };
}

/** A checker that throws decides nothing, and does not throw away what the others found. */
function attempt(run: Run, check: () => Verdict): Verdict {
  try {
    return check();
  } catch (error) {
    if (error instanceof MalformedOperationError)
      return { valid: "unknown", result: { error: error.message }, findings: malformed(run, error) };
    const text = error instanceof Error ? (error.stack ?? error.message) : String(error);
    return { valid: "unknown", result: { error: text }, findings: [] };
  }
}

/** The verdict stands even if explaining it fails. */
function findingsOf(run: Run, verdict: Verdict): readonly Finding[] {
  try {
    return verdict.findings;
  } catch (error) {
    if (error instanceof MalformedOperationError) return malformed(run, error);
    const because = error instanceof Error ? error.message : String(error);
    return condense(run, "untold", "warning", [
      { sentence: "The findings could not be explained.", because },
    ]);
  }
}

function malformed(run: Run, { index, message }: MalformedOperationError): readonly Finding[] {
  const told = { sentence: `${sentence(message)}.`, operations: [index] };
  return condense(run, "malformed-operation", "error", [told]);
}
