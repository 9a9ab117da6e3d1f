/**
 * Makes attempts in virtual time. After a failure, the retry rules may ask for a *control run*: a variant of
 * the failed run that checks whether the simulation itself caused the failure.
 */
import {
  type AttemptFacts,
  type Conditions,
  DEFAULT_VIRTUAL_TIME_FACTS,
  examineRun,
  type Part,
  PLAIN_CRASH,
  type PlannedRun,
  readVirtualTimeFacts,
} from "@gossip-glomers/challenges";
import { getStatus } from "@gossip-glomers/engine";
import { listBaselineSends, listNemesisTurns, milliseconds } from "@gossip-glomers/simulator";
import { findRealIo } from "../explain/real-io.ts";
import { watchForCrash } from "../run/crash-watch.ts";
import { listFaultNames, withoutFaults } from "../run/fault-options.ts";
import { type CompletedRun, type RunControls, runForVerdict } from "../run/run-test.ts";
import { type Test, vary } from "../run/test.ts";
import { withScript } from "../shrink/changes.ts";
import { extractScript, getRun } from "../shrink/extract-script.ts";
import type { Executor } from "./create-executor.ts";
import { isShortened, withEarlyEnd } from "./early-end.ts";
import { EarlyRuns } from "./early-runs.ts";
import type { MadeAttempt, PlaceInPlan, Runner } from "./execute-plan.ts";

/**
 * The gap between requests in `repeatOneAtATime`. At 1 ms per message, a request and all its effects finish
 * well within this gap.
 */
const SPACING_NS = milliseconds(200);

/** At `SPACING_NS` apart, this many operations take 40 s, about as long as an official test. */
const MAX_SPACED_OPERATIONS = 200;

/**
 * @param ahead - a run to simulate on a separate worker during the extra tests. Simulated runs are
 * deterministic, so running them in parallel never requires a retry.
 */
export function createVirtualRunner(
  part: Part,
  executor: Executor,
  signal: AbortSignal,
  ahead?: PlannedRun,
): Runner {
  const runs = new EarlyRuns(withEarlyEnd(part, executor));
  let isClosed = false;

  /** Cancels the `ahead` run. Does not wait for it to stop, because waiting would delay a failure report. */
  async function close(): Promise<void> {
    isClosed = true;
    void runs.cancel();
  }

  async function begin({ planned, earlier }: PlaceInPlan, conditions: Conditions): Promise<MadeAttempt> {
    const { hasBudget } = conditions;
    // Start the `ahead` run only after the first test, because most failures appear in that test.
    if (ahead !== undefined && !isClosed && planned.kind === "extra" && earlier.length > 0)
      runs.startEarly(ahead, { hasBudget }, true);
    executor.follow(planned, earlier);
    const unsaved = await runs.finish(planned, { hasBudget });
    const { subject, options, ioReach = "none" } = unsaved.run;
    const evidence = {
      ...examineRun(part, planned, unsaved.run),
      hasUsedIo: ioReach !== "none" || hasRefusedCall(unsaved.run),
      ...(isShortened(part, planned, options) && { hasEndedEarly: true }),
    };
    const attempt = { ...unsaved, planned, evidence, conditions };
    const context = {
      hasFaults: listFaultNames(options).length > 0,
      mayHideRealIo: subject.kind === "module" && subject.runtime.mayHideRealIo,
      isEmulatedRuntime:
        subject.kind === "module" && subject.runtime.isEmulatedRuntime?.(subject.pool.program) === true,
    };
    const facts = await readVirtualTimeFacts(part, attempt, context);
    // Cancel the early run, because it would slow down a retry in real time.
    if (facts.hasFailed) await close();
    return { ...attempt, facts };
  }

  return {
    begin,
    close,
    async repeat(position, { conditions, failed }) {
      if (conditions.control === null) return begin(position, conditions);
      if (conditions.control === "one at a time")
        return { ...failed, conditions, facts: await repeatOneAtATime(part, failed, signal) };
      return { ...failed, conditions, facts: await runControl(conditions, failed, signal) };
    },
  };
}

/**
 * Whether a node caught the error from a call that virtual time does not support, such as opening a
 * connection.
 */
export function hasRefusedCall({ outcome }: CompletedRun): boolean {
  return outcome.events.some((event) => event.kind === "fault" && event.fault.fault === "unsupported");
}

async function runControl(
  { control }: Conditions,
  { run, facts }: MadeAttempt,
  signal: AbortSignal,
): Promise<AttemptFacts> {
  if (control === "watch for real I/O")
    return { ...facts, realTimeNeed: await findRealIo(run, signal), failedAfter: undefined };
  const undisturbedTest = withoutDisturbances(run);
  if (control === "other seed")
    return checkForCrash(vary(undisturbedTest, { seed: chooseOtherSeed(run) }), signal);
  // Replay the original message latencies and client order. Otherwise the control run might pass just because
  // its schedule was luckier.
  const { events } = run.outcome;
  const baseline = { sends: listBaselineSends(events), nemesisTurns: listNemesisTurns(events) };
  return checkForCrash(undisturbedTest, signal, { baseline });
}

/**
 * Repeats a run's first operations with another seed and without faults. The operations are spaced out so
 * that they never overlap.
 */
async function repeatOneAtATime(
  part: Part,
  { planned, run, facts }: MadeAttempt,
  signal: AbortSignal,
): Promise<AttemptFacts> {
  const operations = extractScript(getRun(run.outcome), run.options)
    .operations.slice(0, MAX_SPACED_OPERATIONS)
    .map((operation, index) => ({ ...operation, at: index * SPACING_NS }));
  const scripted = withScript(withoutDisturbances(run).options, { faults: [], operations });
  const options = {
    ...scripted,
    concurrency: run.options.concurrency,
    // Skip the final phase if the run failed earlier, because that phase queries all nodes concurrently.
    finalPhase: scripted.finalPhase && facts.failedAfter === undefined,
    latencyMs: 1,
    latencyDistribution: "constant",
  } as const;
  const test = vary(run, { options, seed: chooseOtherSeed(run) });
  const repeat = await runForVerdict(test, { signal, mutesOutput: true });
  const { problem, inconclusiveReason } = examineRun(part, planned, repeat);
  return {
    hasFailed: problem !== null || inconclusiveReason === "too short",
    virtual: { ...DEFAULT_VIRTUAL_TIME_FACTS, hasUsedDisk: repeat.ioReach !== "none" },
  };
}

function chooseOtherSeed({ seed }: CompletedRun): number {
  return seed === 1 ? 2 : 1;
}

/** Removes what real time cannot repeat exactly: faults, preemption and the nodes' staggered start. */
function withoutDisturbances(run: CompletedRun): Test {
  const faultless = withoutFaults(run.options, listFaultNames(run.options));
  return vary(run, { options: { ...faultless, preemptMs: 0, jitter: false } });
}

async function checkForCrash(
  test: Test,
  interruption: AbortSignal,
  controls: RunControls = {},
): Promise<AttemptFacts> {
  const crashWatch = watchForCrash();
  const signal = AbortSignal.any([interruption, crashWatch.signal]);
  const { outcome } = await runForVerdict(test, {
    ...controls,
    signal,
    trace: crashWatch,
    mutesOutput: true,
  });
  return getStatus(outcome) === "crashed" ? { hasFailed: true, crash: PLAIN_CRASH } : { hasFailed: false };
}
