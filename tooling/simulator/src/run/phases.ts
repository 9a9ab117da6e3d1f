/**
 * The generators for the three phases of a run (MAELSTROM.md sections 2 and 8).
 *
 * Faults are operations of the nemesis, which `nemesis.ts` carries out. Partitions follow Maelstrom (section
 * 6), and the other faults follow `jepsen.nemesis.combined`.
 */
import { keyword, type Nanoseconds, NEMESIS_OPERATIONS, type Operation } from "@gossip-glomers/history";
import { flipFlop, once, phases, staggerEndless, timeLimit, withRandom } from "../generator/combinators.ts";
import { type Generator, nothing, type OpSpec } from "../generator/generator.ts";
import { log, repeat, sleep } from "../generator/sources.ts";
import { any, clients, nemesis } from "../generator/threads.ts";
import type { Random } from "../random/random.ts";
import { type FaultKind, seconds } from "../vocabulary.ts";
import type { SimulationConfig } from "./config.ts";
import { NODE_SPECS, ONE_WAY_KINDS, PARTITION_KINDS } from "./fault-targets.ts";
import { createScriptGenerator, listHealingOps } from "./script.ts";

/** Maelstrom waits this long before the final operations, even in a run without faults. */
const DEFAULT_RECOVERY_NS: Nanoseconds = seconds(10);

/** The nemesis operations that start and stop one kind of fault. */
interface FaultOps {
  /** The value of each start operation is one of `variants`, drawn at random. */
  readonly start: { readonly f: string; readonly variants: readonly string[] };
  readonly stop: OpSpec;
}

const FAULT_OPS: { readonly [kind in FaultKind | "partition"]: FaultOps } = {
  partition: {
    start: { f: NEMESIS_OPERATIONS.partition.start, variants: PARTITION_KINDS },
    stop: { f: NEMESIS_OPERATIONS.partition.stop, value: null },
  },
  pause: {
    start: { f: NEMESIS_OPERATIONS.pause.start, variants: NODE_SPECS },
    stop: { f: NEMESIS_OPERATIONS.pause.stop, value: keyword("all") },
  },
  kill: {
    start: { f: NEMESIS_OPERATIONS.kill.start, variants: NODE_SPECS },
    stop: { f: NEMESIS_OPERATIONS.kill.stop, value: keyword("all") },
  },
  "one-way": {
    start: { f: NEMESIS_OPERATIONS["one-way"].start, variants: ONE_WAY_KINDS },
    stop: { f: NEMESIS_OPERATIONS["one-way"].stop, value: null },
  },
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
  if (partitions !== undefined) healingOps.push(FAULT_OPS.partition.stop);
  for (const kind of faults?.kinds ?? []) healingOps.push(FAULT_OPS[kind].stop);
  if (impairment !== undefined) healingOps.push({ f: NEMESIS_OPERATIONS.impairment.stop, value: null });
  if (script !== undefined) healingOps.push(...listHealingOps(script));
  return phases(...healingOps.map(nemesisOnce), log("Waiting for recovery..."), sleep(recovery));
}

/** The final phase runs the workload's final operations, which may depend on the history so far. */
export function createFinalPhase(config: SimulationConfig, history: readonly Operation[]): Generator {
  const { workload, nodes, concurrency, random } = config;
  const finalOps = workload.finalGenerator?.({ nodes, concurrency }, history) ?? nothing;
  return clients(withRandom(random.split("final"), finalOps));
}

function paceWorkload(config: SimulationConfig): Generator {
  const { workload, rate, nodes, concurrency } = config;
  if (rate === 0) return sleep(config.timeLimit);
  return staggerEndless(seconds(1 / rate), workload.generator({ nodes, concurrency }));
}

/** Creates a generator per kind of fault. Each has its own random stream, so the kinds are independent. */
function createRandomFaults({ partitions, faults, random }: SimulationConfig): Generator[] {
  const stream = random.split("faults");
  const generators: Generator[] = [];
  if (partitions !== undefined)
    generators.push(toggleFault(FAULT_OPS.partition, partitions.interval, stream));
  if (faults !== undefined) {
    for (const kind of faults.kinds) {
      generators.push(toggleFault(FAULT_OPS[kind], faults.interval, stream.split(kind)));
    }
  }
  return generators;
}

/** Starts a fault immediately, and then stops and restarts it after random delays. */
function toggleFault({ start, stop }: FaultOps, meanInterval: Nanoseconds, random: Random): Generator {
  const starts = repeat((context) => ({ f: start.f, value: keyword(context.random.choice(start.variants)) }));
  const stops = repeat(() => stop);
  return nemesis(withRandom(random, staggerEndless(meanInterval, flipFlop(starts, stops))));
}

function nemesisOnce(op: OpSpec): Generator {
  return nemesis(once(repeat(() => op)));
}
