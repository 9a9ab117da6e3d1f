/**
 * A script lists faults and operations at fixed times. It does not depend on a seed, so we can shrink a
 * scripted run or repeat it in real time.
 */
import {
  type ClockSkew,
  type CrashPoint,
  type Datum,
  type Grudge,
  keyword,
  type LinkFault,
  type Nanoseconds,
  NEMESIS_OPERATIONS,
} from "@gossip-glomers/trace";
import type { Generator, OpSpec } from "../generator/generator.ts";
import { atTimes, type ScheduledOp } from "../generator/sources.ts";
import { expandToLinks } from "../vocabulary.ts";

export interface Script {
  readonly faults: readonly ScriptedFault[];
  /** If this is empty, the workload generates the operations. */
  readonly operations: readonly ScriptedOperation[];
}

/** A fault that is active during [from, to), counted from the start of the main phase. */
export interface ScriptedFault {
  readonly from: Nanoseconds;
  /** Infinity if the fault lasts until the recovery phase. */
  readonly to: Nanoseconds;
  /** `cut` is a partition. `lose`, `repeat` and `delay` drop, duplicate and delay the messages on a link. */
  readonly verb: "kill" | "power-loss" | "pause" | "clock" | "cut" | "lose" | "repeat" | "delay";
  /**
   * The affected nodes. A network fault affects the links between these nodes and all other nodes, in both
   * directions. It may also list directed links, such as `n0->n1`.
   */
  readonly targets: readonly string[];
  /** The extra delay of a `delay` fault, or of the copies that a `repeat` makes. */
  readonly delayMs?: number;
  /**
   * The event that triggers a `kill` or a `power-loss`. The fault is postponed until the event occurs, and
   * keeps its duration.
   */
  readonly point?: CrashPoint;
  /** The offset and drift of a `clock` fault. */
  readonly skew?: ClockSkew;
}

export interface ScriptedOperation {
  readonly at: Nanoseconds;
  readonly thread: number;
  readonly f: string;
  readonly value: Datum;
}

/** The number of copies of a message that arrive under each link fault. */
const DELIVERED_COPIES: { readonly [verb in ScriptedFault["verb"]]?: number } = {
  lose: 0,
  repeat: 2,
  delay: 1,
};

/** Translates a script into nemesis and client operations. */
export function createScriptGenerator({ faults, operations }: Script, nodes: readonly string[]): Generator {
  return atTimes([
    ...scheduleNodeFaults(faults),
    ...schedulePartitions(faults, nodes),
    ...scheduleLinkFaults(faults, nodes),
    ...operations.map(({ at, thread, f, value }) => ({ at, thread, op: { f, value } })),
  ]);
}

const HEAL_LINKS: OpSpec = { f: NEMESIS_OPERATIONS.links.stop, value: null };
const RESTART_ALL: OpSpec = { f: NEMESIS_OPERATIONS.kill.stop, value: keyword("all") };

/**
 * Maps each verb to the operation that ends all such faults. The recovery phase runs the operations in this
 * order.
 */
const HEALING_OPS: { readonly [verb in ScriptedFault["verb"]]: OpSpec } = {
  cut: { f: NEMESIS_OPERATIONS.partition.stop, value: null },
  lose: HEAL_LINKS,
  repeat: HEAL_LINKS,
  delay: HEAL_LINKS,
  pause: { f: NEMESIS_OPERATIONS.pause.stop, value: keyword("all") },
  clock: { f: NEMESIS_OPERATIONS.clock.stop, value: keyword("all") },
  kill: RESTART_ALL,
  "power-loss": RESTART_ALL,
};

/** Lists the nemesis operations that end every fault the script may have started. */
export function listHealingOps({ faults }: Script): readonly OpSpec[] {
  const needed = new Set(faults.map(({ verb }) => HEALING_OPS[verb]));
  return [...new Set(Object.values(HEALING_OPS))].filter((op) => needed.has(op));
}

function isLinkFault({ verb }: ScriptedFault): boolean {
  return verb in DELIVERED_COPIES;
}

function scheduleNodeFaults(faults: readonly ScriptedFault[]): readonly ScheduledOp[] {
  const ops: ScheduledOp[] = [];
  for (const { verb, targets, from, to, point, skew } of faults) {
    if (verb === "cut" || verb === "lose" || verb === "repeat" || verb === "delay") continue;
    // triggered-faults.ts injects the faults that wait for an event.
    if (point !== undefined) continue;
    const value = skew === undefined ? targets : { nodes: targets, skew };
    ops.push(createNemesisOp(from, NEMESIS_OPERATIONS[verb].start, value));
    ops.push(createNemesisOp(to, NEMESIS_OPERATIONS[verb].stop, targets));
  }
  return ops.filter(hasFiniteTime);
}

function schedulePartitions(
  faults: readonly ScriptedFault[],
  nodes: readonly string[],
): readonly ScheduledOp[] {
  return scheduleTransitions(
    faults.filter(({ verb }) => verb === "cut"),
    (at) => createNemesisOp(at, NEMESIS_OPERATIONS.partition.stop, null),
    (at, active) => createNemesisOp(at, NEMESIS_OPERATIONS.partition.start, toGrudge(active, nodes)),
  );
}

function scheduleLinkFaults(
  faults: readonly ScriptedFault[],
  nodes: readonly string[],
): readonly ScheduledOp[] {
  return scheduleTransitions(
    faults.filter(isLinkFault),
    (at) => createNemesisOp(at, NEMESIS_OPERATIONS.links.stop, null),
    (at, active) => createNemesisOp(at, NEMESIS_OPERATIONS.links.start, toLinkFaults(active, nodes)),
  );
}

/**
 * Schedules network faults that may overlap. As in Jepsen, the nemesis cannot stop just one of them. So
 * whenever a fault starts or ends, it stops them all, and then starts those that are active from then on.
 */
function scheduleTransitions(
  faults: readonly ScriptedFault[],
  stopAll: (at: Nanoseconds) => ScheduledOp,
  start: (at: Nanoseconds, active: readonly ScriptedFault[]) => ScheduledOp,
): readonly ScheduledOp[] {
  const times = new Set(faults.flatMap(({ from, to }) => [from, to]));
  const ops: ScheduledOp[] = [];
  for (const at of [...times].sort((a, b) => a - b)) {
    const wasAnyActive = faults.some(({ from, to }) => from < at && at <= to);
    if (wasAnyActive) ops.push(stopAll(at));
    const active = faults.filter(({ from, to }) => from <= at && at < to);
    if (active.length > 0) ops.push(start(at, active));
  }
  return ops.filter(hasFiniteTime);
}

function createNemesisOp(at: Nanoseconds, f: string, value: Datum): ScheduledOp {
  return { at, thread: "nemesis", op: { f, value } };
}

function hasFiniteTime({ at }: ScheduledOp): boolean {
  return at < Number.POSITIVE_INFINITY;
}

function toGrudge(partitions: readonly ScriptedFault[], nodes: readonly string[]): Grudge {
  const grudge = new Map<string, Set<string>>();
  for (const { targets } of partitions) {
    for (const [src, dest] of expandToLinks(targets, nodes)) {
      const sources = grudge.getOrInsertComputed(dest, () => new Set());
      sources.add(src);
    }
  }
  return grudge;
}

function toLinkFaults(faults: readonly ScriptedFault[], nodes: readonly string[]): readonly LinkFault[] {
  const linkFaults: LinkFault[] = [];
  for (const { targets, verb, delayMs = 0 } of faults) {
    const copies = DELIVERED_COPIES[verb] ?? 1;
    for (const [src, dest] of expandToLinks(targets, nodes)) linkFaults.push([src, dest, delayMs, copies]);
  }
  return linkFaults;
}
