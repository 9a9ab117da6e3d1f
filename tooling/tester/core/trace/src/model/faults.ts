/**
 * Converts the nemesis' operations and the nodes' exits into faults, each with a start and an end:
 *
 *     history                                faults
 *     2 s   kill    {"n0" :killed, "n1" …}   kill n0 from 2 s to 5 s
 *     5 s   start   {"n0" :started}          kill n1 from 2 s to Infinity
 *
 * For what a fault did to a single message, see fate.ts.
 */
import type { Nanoseconds } from "../operation.ts";
import type { ClockSkew, Crash } from "./machine-faults.ts";
import {
  type Grudge,
  type ImpairmentEffect,
  type InjectedKind,
  type Injection,
  type LinkFault,
  listNemesisEffects,
  type NemesisAction,
} from "./nemesis.ts";
import { perRun } from "./per-run.ts";
import type { Run } from "./run.ts";

interface Interval {
  readonly from: Nanoseconds;
  /** Infinity if the fault never ended. */
  readonly to: Nanoseconds;
  /** Null if the node exited by itself. */
  readonly startedBy: NemesisAction | null;
  /** Null if the fault never ended, or if another replaced it, as a kill replaces a pause. */
  readonly endedBy: NemesisAction | null;
}

/**
 * A fault's kind and targets. Each affected node gets a separate fault, because nodes recover independently.
 */
type FaultTarget =
  | { readonly kind: "partition" | "one-way"; readonly grudge: Grudge }
  | { readonly kind: "pause" | "exit"; readonly node: string }
  /** A power loss is a kill that also loses writes. */
  | ({ readonly kind: "kill"; readonly node: string } & Crash)
  | { readonly kind: "clock"; readonly node: string; readonly skew: ClockSkew }
  | { readonly kind: "links" | "straggle"; readonly links: readonly LinkFault[] }
  | { readonly kind: "impairment"; readonly effects: readonly ImpairmentEffect[] };

export type Fault = Interval & FaultTarget;

/** A fault of one node's process. */
export type ProcessFault = Extract<Fault, { readonly node: string }>;

interface FaultTraits {
  /** Whether the fault stops a node or a link for its whole duration. */
  readonly isOutage: boolean;
  readonly losesMemory: boolean;
  /**
   * Whether the fault can delay a message until the fault ends. Even a correct node may then have to wait.
   */
  readonly delaysMessages: boolean;
}

const TRAITS: { readonly [kind in Fault["kind"]]: FaultTraits } = {
  partition: { isOutage: true, losesMemory: false, delaysMessages: true },
  "one-way": { isOutage: true, losesMemory: false, delaysMessages: true },
  pause: { isOutage: true, losesMemory: false, delaysMessages: true },
  kill: { isOutage: true, losesMemory: true, delaysMessages: true },
  exit: { isOutage: true, losesMemory: true, delaysMessages: true },
  clock: { isOutage: false, losesMemory: false, delaysMessages: false },
  straggle: { isOutage: false, losesMemory: false, delaysMessages: true },
  links: { isOutage: false, losesMemory: false, delaysMessages: true },
  impairment: { isOutage: false, losesMemory: false, delaysMessages: false },
};

/** Returns the faults sorted by start time. Omits partitions that cut no link. */
export const listFaults: (run: Run) => readonly Fault[] = perRun((run) => {
  const faults = [...listInjectedFaults(run), ...listExits(run)];
  return faults.sort((a, b) => a.from - b.from);
});

/**
 * Whether the run contains a fault that could make an operation fail on a correct node: any nemesis operation
 * (even an unknown one), a node exit or a dropped message.
 */
export function hasFaults(run: Run): boolean {
  const hasNemesisActed = run.history.some(({ process }) => process === "nemesis");
  return hasNemesisActed || run.drops.size > 0 || listFaults(run).length > 0;
}

/** Returns the faults that stop a node or a link. */
export const listOutages: (run: Run) => readonly Fault[] = perRun((run) =>
  listFaults(run).filter(({ kind }) => TRAITS[kind].isOutage),
);

/** Returns the faults that stop a process, optionally filtered by `node`. */
export function listStops(run: Run, node?: string): readonly ProcessFault[] {
  const stops = listOutages(run).filter(isProcessFault);
  return node === undefined ? stops : stops.filter((stop) => stop.node === node);
}

/** Returns the faults that erase a process's memory, optionally filtered by `node`. */
export function listCrashes(run: Run, node?: string): readonly ProcessFault[] {
  return listStops(run, node).filter(({ kind }) => TRAITS[kind].losesMemory);
}

export function delaysMessages({ kind }: Fault): boolean {
  return TRAITS[kind].delaysMessages;
}

export function isProcessFault(fault: Fault): fault is ProcessFault {
  return "node" in fault;
}

export function isInForce({ from, to }: Fault, at: Nanoseconds): boolean {
  return from <= at && at < to;
}

type OpenFault = FaultTarget & { -readonly [field in keyof Interval]: Interval[field] };

/**
 * Pairs the nemesis' start and stop operations. A fault stays *open* until an operation stops or replaces it.
 */
function listInjectedFaults(run: Run): readonly Fault[] {
  const faults: Fault[] = [];
  const open = new Map<string, OpenFault>();
  function close(key: string, at: Nanoseconds, endedBy: NemesisAction | null): void {
    const fault = open.get(key);
    if (fault === undefined) return;
    fault.to = at;
    fault.endedBy = endedBy;
    open.delete(key);
  }

  function start(target: FaultTarget, action: NemesisAction): void {
    const { at } = action;
    const key = toKey(target);
    const current = open.get(key);
    let merged = target;
    if (current !== undefined && "grudge" in current && "grudge" in target) {
      merged = { ...target, grudge: mergeGrudges(current.grudge, target.grudge) };
    } else if (current !== undefined && current.kind !== "clock") {
      // Skip a duplicate start: both the invocation and the completion recorded the same fault.
      return;
    }
    // A merged partition or a new clock skew replaces the previous one, and a kill replaces a pause.
    close(key, at, null);
    if (merged.kind === "kill") close(toKey({ kind: "pause", node: merged.node }), at, null);
    const fault = { ...merged, from: at, to: Number.POSITIVE_INFINITY, startedBy: action, endedBy: null };
    faults.push(fault);
    open.set(key, fault);
  }

  function stop(stoppedKind: InjectedKind, nodes: readonly string[] | null, action: NemesisAction): void {
    const kind = stoppedKind === "power-loss" ? "kill" : stoppedKind;
    for (const [key, fault] of open) {
      const isTarget = !("node" in fault) || nodes?.includes(fault.node) === true;
      if (fault.kind === kind && isTarget) close(key, action.at, action);
    }
  }

  for (const effect of listNemesisEffects(run)) {
    const { operation, invokedAt, at, isScripted } = effect;
    const action = { operation, invokedAt, at, isScripted };
    if (effect.phase === "stop") stop(effect.kind, effect.nodes, action);
    else for (const target of splitByTarget(effect.injection)) start(target, action);
  }
  return faults;
}

/** At most one fault with the same key is in force at a time. */
function toKey(target: FaultTarget): string {
  if (target.kind === "straggle") return `straggle ${target.links}`;
  return "node" in target ? `${target.kind} ${target.node}` : target.kind;
}

function splitByTarget(injection: Injection): readonly FaultTarget[] {
  switch (injection.kind) {
    case "partition":
    case "one-way":
      return injection.grudge.size === 0 ? [] : [injection];
    case "pause":
      return injection.nodes.map((node) => ({ kind: "pause", node }));
    case "kill":
    case "power-loss":
      return [...injection.crashes].map(([node, crash]) => ({ kind: "kill", node, ...crash }));
    case "clock":
      return [...injection.skews].map(([node, skew]) => ({ kind: "clock", node, skew }));
    case "straggle":
      return injection.links.length === 0 ? [] : [injection];
    case "links":
    case "impairment":
      return [injection];
  }
}

/** Merges two overlapping partitions. A link is cut if either partition cuts it. */
function mergeGrudges(earlier: Grudge, later: Grudge): Grudge {
  const merged = new Map(earlier);
  for (const [receiver, sources] of later) {
    merged.set(receiver, new Set([...(earlier.get(receiver) ?? []), ...sources]));
  }
  return merged;
}

/** Lists node exits as faults that never end, because a node that exits by itself is not restarted. */
function listExits({ nodeFaults }: Run): readonly Fault[] {
  const exits = nodeFaults.filter(({ fault }) => fault.fault === "exited");
  const to = Number.POSITIVE_INFINITY;
  return exits.map(({ node, at }) => ({ kind: "exit", node, from: at, to, startedBy: null, endedBy: null }));
}
