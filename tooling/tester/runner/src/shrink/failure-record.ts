/** `failure.json`: the summary of a failure that is kept in its run's folder, for `glomers failures`. */

import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Symptom } from "@gossip-glomers/diagnostics";
import { summarizeRun } from "@gossip-glomers/report";
import { findCrashSignature, findFailureCause } from "../run/cause.ts";
import type { CompletedRun } from "../run/run-test.ts";
import { getRun } from "./extract-script.ts";
import { formatRunSize, measureRun } from "./size.ts";

const FILE_NAME = "failure.json";

export interface FailureRecord {
  readonly workload: string;
  /** The kind of the finding, as returned by `findFailureCause`. */
  readonly cause: string;
  /** All failures of one model or invariant have the same `cause`. The symptom tells them apart. */
  readonly symptom?: Symptom;
  /** Tells crashes apart. */
  readonly signature?: string;
  readonly headline: string;
  /** For example `2 nodes, 4 operations, 1 fault, 9 messages`. */
  readonly size: string;
  /** The command that replays the run. */
  readonly again: string;
  /** The seed with which the sweep found this failure. Absent for a shrunk run. */
  readonly seed?: number;
  /**
   * If this run failed because an operation never succeeded, lists the other seeds with that problem. Their
   * runs were not stored.
   */
  readonly unstoredSeeds?: readonly number[];
  /**
   * For a shrunk run, the replay command of the original run. Summaries use it to count both runs as one
   * failure.
   */
  readonly shrunkFrom?: string;
}

/** Summarises a run that is known to have failed. */
export function describeFailure({ outcome, options, again }: CompletedRun): FailureRecord {
  const isCrash = outcome.kind === "crashed";
  // We already know that the run failed, so ask for a cause even if injected faults could explain the
  // failure.
  const cause = findFailureCause(outcome, { mayBeUnavailable: false }) ?? "";
  const symptom = isCrash ? undefined : outcome.judged.findings.find(({ kind }) => kind === cause)?.symptom;
  const signature = findCrashSignature(outcome);
  return {
    workload: options.workload,
    cause,
    ...(symptom !== undefined && { symptom }),
    ...(signature !== null && { signature }),
    headline: isCrash ? `The test crashed: ${outcome.reason}` : summarizeRun(outcome.judged).headline,
    size: formatRunSize(measureRun(getRun(outcome), options)),
    again,
  };
}

export function writeFailureRecord(folder: string, record: FailureRecord): void {
  writeFileSync(join(folder, FILE_NAME), `${JSON.stringify(record, null, 2)}\n`);
}

/** Returns null if the run has no record. */
export function readFailureRecord(folder: string): FailureRecord | null {
  const file = join(folder, FILE_NAME);
  return existsSync(file) ? JSON.parse(readFileSync(file, "utf8")) : null;
}
