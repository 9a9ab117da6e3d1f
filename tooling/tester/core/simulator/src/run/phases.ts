/**
 * The generators for the three phases of a run (MAELSTROM.md sections 2 and 8).
 *
 * Faults are operations of the nemesis, which `nemesis.ts` carries out. Partitions follow Maelstrom (section
 * 6), and the other faults follow `jepsen.nemesis.combined`.
 */
import { keyword, type Nanoseconds, NEMESIS_OPERATIONS } from "@gossip-glomers/trace";
import { flipFlop, once, phases, staggerEndless, timeLimit, withRandom } from "../generator/combinators.ts";
import type { Generator, OpSpec } from "../generator/generator.ts";
import { log, repeat, sleep } from "../generator/sources.ts";
import { any, clients, nemesis } from "../generator/threads.ts";
import type { Random } from "../random/random.ts";
import { type FaultKind, seconds } from "../vocabulary.ts";
import type { AimedKind } from "./aimed-faults.ts";
import type { SimulationConfig } from "./config.ts";
import { drawCuttingKind, NODE_SPECS, ONE_WAY_KINDS, PARTITION_KINDS } from "./fault-targets.ts";
import { createScriptGenerator, listHealingOps } from "./script.ts";
import type { FinalStage } from "./workload.ts";

/** Maelstrom waits this long before the final operations, even in a run without faults. */
export const DEFAULT_RECOVERY_NS: Nanoseconds = seconds(10);

/** The kinds of fault that can start and stop at random times. */
type TimedKind = Exclude<FaultKind, "straggle"> | "partition";

/** The variants of each fault kind. An operation that starts a fault picks a random variant as its value. */
const VARIANTS: { readonly [kind in TimedKind]: readonly string[] } = {
  partition: PARTITION_KINDS,
  "one-way": ONE_WAY_KINDS,
  pause: NODE_SPECS,
  kill: NODE_SPECS,
  "power-loss": NODE_SPECS,
  clock: NODE_SPECS,
};

/** The main phase runs client operations and faults concurrently, until the time limit. */
export function createMainPhase(config: SimulationConfig): Generator {
  const { random, script, nodes, impairment } = config;
  const generators: Generator[] = [];
  // Scripted operations replace the workload's.
  if (script === undefined || script.operations.length === 0) {
    generators.push(clients(withRandom(random.split("workload"), paceWorkload(config))));
  }
  if (script !== undefined) generators.push(createScriptGenerator(script, nodes));
  generators.push(...createRandomFaults(config));
  const main = any(...generators);
  if (impairment === undefined) return timeLimit(config.timeLimit, main);

  const { loss, duplicate, reorderMs, slowMs } = impairment;
  const value = { loss, duplicate, "reorder-ms": reorderMs, "slow-ms": slowMs };
  return timeLimit(
    config.timeLimit,
    phases(nemesisOnce({ f: NEMESIS_OPERATIONS.impairment.start, value }), main),
  );
}

/** The recovery phase heals all faults, and then gives the nodes time to converge. */
export function createRecoveryPhase(config: SimulationConfig): Generator {
  const { partitions, faults, impairment, script, recovery = DEFAULT_RECOVERY_NS } = config;
  const healingOps: OpSpec[] = [];
  if (partitions !== undefined) healingOps.push(createStopOp("partition"));
  for (const kind of faults?.kinds ?? []) healingOps.push(createStopOp(kind));
  if (impairment !== undefined) healingOps.push({ f: NEMESIS_OPERATIONS.impairment.stop, value: null });
  if (script !== undefined) healingOps.push(...listHealingOps(script));
  return phases(...healingOps.map(nemesisOnce), log("Waiting for recovery..."), sleep(recovery));
}

/** Lists the stages of the final phase. Without any, the run ends after the main phase. */
export function listFinalStages(config: SimulationConfig): readonly FinalStage[] {
  const { workload, nodes, concurrency, random, finalPhase } = config;
  const { finalGenerator } = workload;
  const ownStages: readonly FinalStage[] =
    finalGenerator === undefined ? [] : [(history) => finalGenerator({ nodes, concurrency }, history)];
  return (finalPhase?.stages ?? ownStages).map(
    (stage) => (history, failedRequests) =>
      clients(withRandom(random.split("final"), stage(history, failedRequests))),
  );
}

function paceWorkload(config: SimulationConfig): Generator {
  const { workload, rate, nodes, concurrency } = config;
  if (rate === 0) return sleep(config.timeLimit);
  return staggerEndless(seconds(1 / rate), workload.generator({ nodes, concurrency }));
}

interface RandomFault<Kind> {
  readonly kind: Kind;
  readonly interval: Nanoseconds;
}

/**
 * Splits the random faults into timed and event-triggered (aimed) ones. Stragglers, brief crashes and a
 * moving partition are always aimed, and clock faults never are.
 */
export function listRandomFaults({
  partitions,
  faults,
  isAimed = false,
  isCutMoving = false,
  hasBriefFaults = false,
}: SimulationConfig): {
  readonly timed: readonly RandomFault<TimedKind>[];
  readonly aimed: readonly RandomFault<AimedKind>[];
} {
  const timed: RandomFault<TimedKind>[] = [];
  const aimed: RandomFault<AimedKind>[] = [];
  const add = (kind: FaultKind | "partition", interval: Nanoseconds): void => {
    const isBriefCrash = hasBriefFaults && (kind === "kill" || kind === "power-loss");
    const alwaysWaits = kind === "straggle" || isBriefCrash || (kind === "partition" && isCutMoving);
    if (alwaysWaits || (isAimed && kind !== "clock")) aimed.push({ kind, interval });
    else timed.push({ kind, interval });
  };
  if (partitions !== undefined) add("partition", partitions.interval);
  if (faults !== undefined) {
    for (const kind of faults.kinds) add(kind, faults.interval);
  }
  return { timed, aimed };
}

/** Creates a generator per kind of fault. Each has its own random stream, so the kinds are independent. */
function createRandomFaults(config: SimulationConfig): Generator[] {
  const stream = config.random.split("faults");
  return listRandomFaults(config).timed.map(({ kind, interval }) =>
    toggleFault(config, kind, interval, kind === "partition" ? stream : stream.split(kind)),
  );
}

/** Starts a fault immediately, and then stops and restarts it after random delays. */
function toggleFault(
  config: SimulationConfig,
  kind: TimedKind,
  meanInterval: Nanoseconds,
  random: Random,
): Generator {
  const f = NEMESIS_OPERATIONS[kind].start;
  const mustCutLink = kind === "partition" && config.maelstromCompat !== true;
  const drawVariant = (stream: Random): string =>
    mustCutLink ? drawCuttingKind(config.nodes.length, stream) : stream.choice(VARIANTS[kind]);
  const starts = repeat((context) => ({ f, value: keyword(drawVariant(context.random)) }));
  const stops = repeat(() => createStopOp(kind));
  return nemesis(withRandom(random, staggerEndless(meanInterval, flipFlop(starts, stops))));
}

/** Creates the operation that ends all faults of a kind. */
function createStopOp(kind: FaultKind | "partition"): OpSpec {
  const isOfNetwork = kind === "partition" || kind === "one-way" || kind === "straggle";
  return { f: NEMESIS_OPERATIONS[kind].stop, value: isOfNetwork ? null : keyword("all") };
}

function nemesisOnce(op: OpSpec): Generator {
  return nemesis(once(repeat(() => op)));
}
