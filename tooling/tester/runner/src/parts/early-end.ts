/**
 * Ends an official test in virtual time once a node has made a mistake that no correct node makes.
 *
 * A stopped run has no final reads, and no command repeats it, so it can be neither judged nor explained. We
 * therefore run the test again, with a time limit that ends just after the mistake. The seed repeats the
 * run up to that point, and the result is an ordinary, complete run.
 */
import { examineRun, getOfficialOptions, type Part, type PlannedRun } from "@gossip-glomers/challenges";
import { hasMalformedReply } from "@gossip-glomers/checkers";
import { RunMonitor, runOptions, type TestOptions, withoutOptions } from "@gossip-glomers/engine";
import { type NodeFault, readFailedAssertion, type TraceEvent } from "@gossip-glomers/trace";
import type { UnsavedRun } from "../run/run-and-store.ts";
import type { Executor, StartOptions } from "./create-executor.ts";

/** Omits data races, because testing continues after a race, to look for a wrong result. */
const DECISIVE_FAULTS: ReadonlySet<NodeFault["fault"]> = new Set([
  "not-json",
  "malformed-message",
  "unknown-address",
  "exited",
  "deadlock",
]);

/** Stops a run at the first mistake, unless the clients were about to stop anyway. */
class MistakeMonitor extends RunMonitor {
  readonly #timeLimitSeconds: number;
  /** The shortest time limit that includes the mistake. Null unless this monitor has stopped the run. */
  shorterLimitSeconds: number | null = null;

  constructor(timeLimitSeconds: number) {
    super();
    this.#timeLimitSeconds = timeLimitSeconds;
  }

  write(event: TraceEvent): void {
    if (this.signal.aborted || !isMistake(event)) return;
    const limitSeconds = Math.floor(event.at / 1e9) + 1;
    if (limitSeconds >= this.#timeLimitSeconds) return;
    this.shorterLimitSeconds = limitSeconds;
    this.stopRun({ kind: "node failure", text: "stopped at a node's mistake" });
  }
}

function isMistake(event: TraceEvent): boolean {
  if (event.kind === "op") return hasMalformedReply(event.op);
  if (event.kind === "fault") return DECISIVE_FAULTS.has(event.fault.fault);
  if (event.kind !== "log") return false;
  // Our library logs a malformed reply, and sends an error in its place.
  return event.thrown?.invalidReply !== undefined || readFailedAssertion(event) !== null;
}

/** Returns an executor that ends official tests at the first mistake. The other runs are already short. */
export function withEarlyEnd(part: Part, executor: Executor): Executor {
  async function start(planned: PlannedRun, options: StartOptions): Promise<UnsavedRun> {
    if (planned.isShortenedAtMistake !== true) return executor.start(planned, options);
    const monitor = new MistakeMonitor(getOfficialOptions(part).timeLimitSeconds);
    const first = await executor.start(planned, { ...options, monitor });
    if (monitor.shorterLimitSeconds === null) return first;
    first.discard?.();

    const shorter = await executor.start(withTimeLimit(planned, monitor.shorterLimitSeconds), options);
    // Judge the shorter run by the rules for extra tests, which ignore a failure that may be due to the short
    // time limit. If it does not fail, run the official test in full.
    const { problem, isOnlyRace } = examineRun(part, { ...planned, kind: "extra" }, shorter.run);
    if (problem !== null && !isOnlyRace) return shorter;
    shorter.discard?.();
    return executor.start(planned, options);
  }
  return { ...executor, start };
}

function withTimeLimit(planned: PlannedRun, seconds: number): PlannedRun {
  const args = withoutOptions(planned.args, [runOptions.timeLimitSeconds]);
  return { ...planned, args: [...args, "--time-limit", String(seconds)] };
}

/** Whether an official test ended early, so that its figures say nothing about the part's limits. */
export function isShortened(part: Part, planned: PlannedRun, { timeLimitSeconds }: TestOptions): boolean {
  return planned.kind === "official" && timeLimitSeconds < getOfficialOptions(part).timeLimitSeconds;
}
