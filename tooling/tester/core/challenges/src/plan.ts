/**
 * The runs of a challenge, as data. The terminal and the playground both work in four steps:
 *
 *     plan      challenge → runs          this file
 *     execute   run → evidence            the caller makes the run, and `evidence.ts` examines it
 *     decide    evidence → verdict        `decide.ts`
 *     explain   verdict → report          the caller; it cannot change the verdict
 */
import { runOptions, withoutOptions } from "@gossip-glomers/engine/data";
import { hasDemand, limitsLatency, type Part } from "./challenges.ts";
import { describeProcessRun, type ExtraTest, type ExtraTestName, listExtraTests } from "./extra-tests.ts";
import { type MessageBudget, planMessageBudget } from "./message-budget.ts";
import { getOfficialOptions } from "./official-options.ts";
import { listOutageArguments } from "./own-transactions.ts";

export type RunName = ExtraTestName | "official" | "healthy cluster" | "no services" | "process";

export interface PlannedRun extends Omit<ExtraTest, "name" | "changes"> {
  readonly name: RunName;
  /**
   * Performance limits apply only to the official test. A follow-up test runs only if an earlier run
   * raised a suspicion.
   */
  readonly kind: "extra" | "official" | "follow-up";
  /**
   * Whether nodes must answer every type of request. Set for long runs without faults, where nothing prevents
   * a node from answering.
   */
  readonly demandsAnswers?: boolean;
  readonly budget?: MessageBudget | undefined;
  /** Whether to stop at a node exit, a broken handler or a message storm. Each of these fails the part. */
  readonly endsAtFatalMistake?: boolean;
  /** Whether virtual time may shorten the run to end just after a node's first mistake. */
  readonly isShortenedAtMistake?: boolean;
  /** Set if this run uses real time while the rest of the plan uses virtual time. */
  readonly clock?: "real";
}

interface PlanOptions {
  /** Plans only Maelstrom's own test, without extra tests or a final phase. */
  readonly isOfficialOnly?: boolean;
  readonly isRealTime?: boolean;
  /** Whether to confirm a virtual-time pass by also running real processes. */
  readonly hasProcessRun?: boolean | undefined;
}

/** Returns a part's runs, in the order in which their results are considered. */
export function planRuns(
  part: Part,
  { isOfficialOnly = false, isRealTime = false, hasProcessRun = false }: PlanOptions = {},
): readonly PlannedRun[] {
  const maelstromRun: PlannedRun = {
    name: "official",
    kind: "official",
    difference: null,
    addsPartition: false,
    // A solution must cope with the behaviour of Maelstrom's own seq-kv.
    args: [...listOfficialArguments(part, isRealTime), "--seq-kv", "wrapping"],
  };
  if (isOfficialOnly) return [{ ...maelstromRun, args: [...maelstromRun.args, "--no-final-phase"] }];

  const isHealthy = getOfficialOptions(part).nemesis.length === 0;
  const extraTests = listExtraTests(part, isRealTime).map(
    ({ changes: _, ...run }): PlannedRun => ({ ...run, kind: "extra" }),
  );
  const official: PlannedRun = {
    ...maelstromRun,
    demandsAnswers: isHealthy,
    isShortenedAtMistake: true,
    budget: planMessageBudget(part, isRealTime),
  };
  const followUp: PlannedRun = {
    name: "healthy cluster",
    kind: "follow-up",
    difference: "This test has no partitions.",
    addsPartition: false,
    args: withoutOptions(official.args, [runOptions.nemesis]),
    demandsAnswers: true,
  };
  const runs = [...extraTests];
  if (hasDemand(part, "own transactions")) runs.push(planServiceOutage(part));
  runs.push(official);
  if (!isHealthy) runs.push(followUp);
  if (isRealTime) return runs.map(withoutNeedlessWaits);
  const virtualRuns = runs.map((run) => withStaggeredStart(run, part));
  return hasProcessRun ? [...virtualRuns, planProcessRun(part)] : virtualRuns;
}

/**
 * Adds `--jitter` to the contention test of a broadcast cluster. On Maelstrom, a node gets `topology` only once
 * the slowest node has booted, so its timers can fire first. Without `--jitter`, that never happens in
 * virtual time.
 */
function withStaggeredStart(run: PlannedRun, part: Part): PlannedRun {
  if (run.name !== "contention") return run;
  const { workload, nodes } = getOfficialOptions(part);
  if (workload !== "broadcast" || nodes.length === 1) return run;
  return {
    ...run,
    difference: `${run.difference} The nodes also start at different times, as on Maelstrom.`,
    args: [...run.args, runOptions.jitter.flags],
  };
}

/** Returns Maelstrom's arguments for a part, plus `--jitter` if virtual time must reproduce its latencies. */
export function listOfficialArguments(part: Part, isRealTime = false): readonly string[] {
  const args = part.args.split(" ");
  return limitsLatency(part) && !isRealTime ? [...args, runOptions.jitter.flags] : args;
}

function planServiceOutage(part: Part): PlannedRun {
  return {
    name: "no services",
    kind: "follow-up",
    difference: "In this test, the replies of the services are lost after the first second.",
    addsPartition: false,
    args: listOutageArguments(part),
  };
}

/** Plans a run with real processes, because virtual time's shims may accept what the real runtime rejects. */
function planProcessRun(part: Part): PlannedRun {
  return {
    ...describeProcessRun(part),
    name: "process",
    kind: "extra",
    difference: "The same program passed its tests in virtual time.",
    endsAtFatalMistake: true,
    clock: "real",
  };
}

/**
 * Lets a real-time run end early. In virtual time, only a complete run can be replayed and shrunk, so the
 * runner repeats a failing test with a shorter time limit instead.
 */
function withoutNeedlessWaits(run: PlannedRun): PlannedRun {
  return {
    ...run,
    // Always finish the slow node test. If a node exits, we need the rest of the run to tell whether our
    // added delay was the cause. Likewise, an exit during an outage of the services decides nothing.
    endsAtFatalMistake: run.name !== "slow node" && run.name !== "no services",
  };
}
