/**
 * Frees the trace of a failed attempt before its retry starts. We call this *abandoning* the attempt.
 *
 * A parsed trace takes five times the size of its messages. Collecting garbage in such a heap stalls this
 * thread for seconds, which would delay the retry, because this thread relays its messages.
 */
import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";
import type { Attempt, PlannedRun, RetryCause } from "@gossip-glomers/challenges";
import { createCrashedOutcome } from "@gossip-glomers/engine";
import type { ResultFinding } from "@gossip-glomers/report/terminal";
import { describeRun } from "../result/describe-run.ts";
import type { UnsavedRun } from "../run/run-and-store.ts";
import type { Repeat } from "./make-attempts.ts";

export interface RunAttempt extends UnsavedRun, Attempt {
  readonly planned: PlannedRun;
  /** Set once the attempt is abandoned, and its run has no events. */
  readonly firstFinding?: ResultFinding | undefined;
}

/**
 * After a retry for one of these causes, the retry's result replaces the failure. After any other retry, the
 * original failure may still decide the verdict, and its report then needs the trace.
 */
const ABANDONING_CAUSES: readonly RetryCause[] = ["budget", "storm experiment", "overlap", "load"];

/**
 * Whether to abandon the failed attempt. Extra tests are kept, because their traces are small. An attempt
 * with `failedAfter` is kept too, because it still decides the verdict if the retry ends before reaching that
 * point.
 */
export function isAbandoned({ cause, failed }: Repeat<RunAttempt>): boolean {
  const isLarge = failed.planned.kind !== "extra";
  return isLarge && ABANDONING_CAUSES.includes(cause) && failed.facts.failedAfter === undefined;
}

/** Stores the attempt and drops its trace. Mutates the attempt, because the retry loop still refers to it. */
export function abandonAttempt(attempt: RunAttempt, directory: string): void {
  Object.assign(attempt, summarize(attempt, directory));
  collectGarbage();
}

function summarize({ run, save, firstFinding }: RunAttempt, directory: string): Partial<RunAttempt> {
  const folder = save();
  const finding = firstFinding ?? describeRun(run, null, directory).findings[0];
  const outcome =
    run.outcome.kind === "crashed" ? { ...run.outcome, events: [] } : createCrashedOutcome([], "abandoned");
  return { run: { ...run, outcome }, firstFinding: finding, save: () => folder, close() {} };
}

/**
 * Forces a collection, because V8 would otherwise wait until the heap has grown much further. Resets the flag
 * afterwards, so that no node sees `gc`.
 */
function collectGarbage(): void {
  setFlagsFromString("--expose-gc");
  runInNewContext("gc()");
  setFlagsFromString("--no-expose-gc");
}
