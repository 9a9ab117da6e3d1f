/**
 * Frees the trace of a failed attempt before its retry starts. A parsed trace takes five times the size of its
 * messages. Collecting garbage in such a heap stalls this thread for seconds, and it relays the retry's messages.
 */
import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";
import type { Attempt, Cause, PlannedRun } from "@gossip-glomers/challenges";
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

/** After a retry for any other cause, the failure may stand, and its report needs the trace. */
const ABANDONING_CAUSES: readonly Cause[] = ["budget", "storm experiment", "overlap", "load"];

/** Extra tests are too small to matter. A failure with `failedAfter` stands if its retry gets less far. */
export function isAbandoned({ cause, failed }: Repeat<RunAttempt>): boolean {
  const isLarge = failed.planned.kind !== "extra";
  return isLarge && ABANDONING_CAUSES.includes(cause) && failed.facts.failedAfter === undefined;
}

/** Stores the attempt and drops its trace. This happens in place, because the retry loop refers to it. */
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

/** V8 would wait until the heap has grown much further. The flag is reset so that no node sees `gc`. */
function collectGarbage(): void {
  setFlagsFromString("--expose-gc");
  runInNewContext("gc()");
  setFlagsFromString("--no-expose-gc");
}
