/**
 * The nemesis' operations in a history (MAELSTROM.md section 6). The simulator writes them, and only this
 * file reads them. Histories store their names and values, so those cannot change.
 *
 * Each operation appears twice, both times as `info`. The invocation says what was requested, such as
 * `:minority`. The completion says what was done, such as `{"n1" :killed}`.
 */
import { type Datum, Float, isRecord, isVector, Keyword } from "../datum.ts";
import type { Nanoseconds, Operation } from "../operation.ts";
import { type ClockSkew, type Crash, readClockSkew, readCrash } from "./machine-faults.ts";
import type { Run } from "./run.ts";

/**
 * Jepsen's term for a partition: it maps each receiver to the sources that it drops. It may be asymmetric.
 */
export type Grudge = ReadonlyMap<string, ReadonlySet<string>>;

/**
 * A fault on one directed link. Each message arrives `copies` times, and the last copy is delayed by an extra
 * `delayMs`.
 */
export type LinkFault = readonly [src: string, dest: string, delayMs: number, copies: number];

export type ImpairmentEffect = "loss" | "duplicate" | "reorder" | "slow";

/** A fault that one operation of the nemesis has started. */
export type Injection =
  /** Blocked links. Partitions and one-way cuts start and heal independently. */
  | { readonly kind: "partition" | "one-way"; readonly grudge: Grudge }
  | { readonly kind: "pause"; readonly nodes: readonly string[] }
  | { readonly kind: "kill" | "power-loss"; readonly crashes: ReadonlyMap<string, Crash> }
  | { readonly kind: "clock"; readonly skews: ReadonlyMap<string, ClockSkew> }
  /**
   * Faults on specific links. `links` is scripted loss, duplication or delay. `straggle` is a random delay of
   * several seconds.
   */
  | { readonly kind: "links" | "straggle"; readonly links: readonly LinkFault[] }
  /** Random loss, duplication or delay on all links. */
  | { readonly kind: "impairment"; readonly effects: readonly ImpairmentEffect[] };

export type InjectedKind = Injection["kind"];

/** The `f` of the operations that start and stop each kind of fault. */
export const NEMESIS_OPERATIONS: {
  readonly [kind in InjectedKind]: { readonly start: string; readonly stop: string };
} = {
  partition: { start: "start-partition", stop: "stop-partition" },
  "one-way": { start: "start-one-way", stop: "stop-one-way" },
  pause: { start: "pause", stop: "resume" },
  kill: { start: "kill", stop: "start" },
  "power-loss": { start: "power-loss", stop: "start" },
  clock: { start: "skew-clock", stop: "reset-clock" },
  straggle: { start: "stall-links", stop: "release-links" },
  links: { start: "harm-links", stop: "restore-links" },
  impairment: { start: "start-impairment", stop: "stop-impairment" },
};

const KINDS = Object.keys(NEMESIS_OPERATIONS) as readonly InjectedKind[];

/**
 * Finds the kind of fault that an operation starts or stops. Returns undefined for operations that only
 * Jepsen's own tests use. A restart always has the kind `kill`, even after a power loss.
 */
export function classifyNemesisOperation(
  f: string,
): { readonly kind: InjectedKind; readonly phase: "start" | "stop" } | undefined {
  for (const kind of KINDS) {
    if (NEMESIS_OPERATIONS[kind].start === f) return { kind, phase: "start" };
    if (NEMESIS_OPERATIONS[kind].stop === f) return { kind, phase: "stop" };
  }
  return undefined;
}

/** An operation of the nemesis that has taken effect. */
export interface NemesisAction {
  /** The index of its completion in the history. */
  readonly operation: number;
  /** The operation took effect between `invokedAt` and `at`. The gap is small unless a node has to start. */
  readonly invokedAt: Nanoseconds;
  readonly at: Nanoseconds;
  /**
   * Whether the invocation named its targets, like a scripted fault. Otherwise they were chosen at random.
   */
  readonly isScripted: boolean;
}

export type NemesisEffect =
  | { readonly phase: "start"; readonly injection: Injection }
  /** `nodes` is null for a network fault. */
  | { readonly phase: "stop"; readonly kind: InjectedKind; readonly nodes: readonly string[] | null };

/** Whether a power loss only killed a node, because the node had real files. */
export function hasUnsimulatedPowerLoss(run: Run): boolean {
  return listNemesisEffects(run).some((effect) => {
    if (effect.phase !== "start" || effect.injection.kind !== "power-loss") return false;
    return [...effect.injection.crashes.values()].some(({ lost }) => lost === null);
  });
}

export function listNemesisEffects({ history }: Run): readonly (NemesisAction & NemesisEffect)[] {
  const effects: (NemesisAction & NemesisEffect)[] = [];
  let invocation: Operation | undefined;
  for (const op of history) {
    if (op.process !== "nemesis") continue;
    const effect = decodeEffect(op);
    const ownInvocation = invocation?.f === op.f ? invocation : undefined;
    const invokedAt = ownInvocation?.time ?? op.time;
    const requested = ownInvocation?.value;
    const isScripted = requested instanceof Map || isVector(requested) || isRecord(requested);
    if (effect !== null) effects.push({ ...effect, operation: op.index, invokedAt, at: op.time, isScripted });
    // An operation without an effect is an invocation, which the next operation may complete.
    invocation = effect === null ? op : undefined;
  }
  return effects;
}

/** Whether the nemesis tried to start a fault of this kind. With few nodes, it may have found no target. */
export function wasAttempted({ history }: Run, kind: InjectedKind): boolean {
  return history.some(({ process, f }) => process === "nemesis" && f === NEMESIS_OPERATIONS[kind].start);
}

/** Returns null unless `value` looks like a completion's value. */
function decodeEffect({ f, value }: Operation): NemesisEffect | null {
  const known = classifyNemesisOperation(f);
  // Recognise partitions by `value`, because Jepsen's own tests usually name these operations just `start`
  // and `stop`.
  const isOneWay = known?.kind === "one-way";
  if (!isOneWay && readGrudge(value) !== null) return decodeStart("partition", value);
  if (f === "stop" && isNetworkHealed(value)) return decodeStop("partition", value);
  if (known === undefined) return null;
  return known.phase === "start" ? decodeStart(known.kind, value) : decodeStop(known.kind, value);
}

function decodeStart(kind: InjectedKind, value: Datum): NemesisEffect | null {
  const injection = readInjection(kind, value);
  return injection === null ? null : { phase: "start", injection };
}

function readInjection(kind: InjectedKind, value: Datum): Injection | null {
  switch (kind) {
    case "partition":
    case "one-way": {
      const grudge = readGrudge(value);
      return grudge === null ? null : { kind, grudge };
    }
    case "pause": {
      const nodes = readNodes(value);
      return nodes === null ? null : { kind, nodes };
    }
    case "kill":
    case "power-loss": {
      const crashes = readByNode(value, readCrash);
      return crashes === null ? null : { kind, crashes };
    }
    case "clock": {
      const skews = readByNode(value, readClockSkew);
      return skews === null ? null : { kind, skews };
    }
    case "links":
    case "straggle":
      return isLinkFaultList(value) ? { kind, links: value } : null;
    case "impairment":
      return { kind, effects: readImpairmentEffects(value) };
  }
}

function decodeStop(kind: InjectedKind, value: Datum): NemesisEffect | null {
  switch (kind) {
    case "pause":
    case "kill":
    case "power-loss":
    case "clock": {
      const nodes = readNodes(value);
      return nodes === null ? null : { phase: "stop", kind, nodes };
    }
    case "partition":
    case "one-way":
    case "links":
    case "straggle":
    case "impairment":
      return value === null ? null : { phase: "stop", kind, nodes: null };
  }
}

function isNetworkHealed(value: Datum): boolean {
  return (value instanceof Keyword ? value.name : value) === "network-healed";
}

/** Reads `[:isolated {"n0" #{"n1"}, "n2" #{}}]`, and omits the nodes that drop nothing. */
function readGrudge(value: Datum): Grudge | null {
  const entries = isVector(value) ? value[1] : null;
  if (!(entries instanceof Map)) return null;
  const grudge = new Map<string, ReadonlySet<string>>();
  for (const [receiver, sources] of entries) {
    if (!(sources instanceof Set) || sources.size === 0) continue;
    grudge.set(String(receiver), new Set([...sources].map(String)));
  }
  return grudge;
}

/** Reads `{"n1" :killed}`. */
function readNodes(value: Datum): readonly string[] | null {
  return value instanceof Map ? [...value.keys()].map(String) : null;
}

function readByNode<T>(value: Datum, read: (detail: Datum) => T | null): ReadonlyMap<string, T> | null {
  if (!(value instanceof Map)) return null;
  const details = new Map<string, T>();
  for (const [node, datum] of value) {
    const detail = read(datum);
    if (detail !== null) details.set(String(node), detail);
  }
  return details;
}

/** Reads `{:loss 0.1, :duplicate 0, :reorder-ms 0, :slow-ms {"n1" 200}}`. */
function readImpairmentEffects(value: Datum): readonly ImpairmentEffect[] {
  if (!isRecord(value)) return [];
  const slowMs = value["slow-ms"];
  const effects: ImpairmentEffect[] = [];
  if (isPositive(value.loss)) effects.push("loss");
  if (isPositive(value.duplicate)) effects.push("duplicate");
  if (isPositive(value["reorder-ms"])) effects.push("reorder");
  if (slowMs instanceof Map && slowMs.size > 0) effects.push("slow");
  return effects;
}

function isPositive(amount: Datum | undefined): boolean {
  const number = amount instanceof Float ? amount.value : amount;
  return typeof number === "number" && number > 0;
}

export function isLinkFaultList(value: Datum): value is readonly LinkFault[] {
  return isVector(value) && value.every(isVector);
}
