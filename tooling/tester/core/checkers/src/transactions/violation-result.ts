/** Formats a violation that Elle misses, using Elle's result format (MAELSTROM.md 15.2). */
import { type Datum, type DatumRecord, EdnList, keyword } from "@gossip-glomers/trace";
import type { CycleName } from "../anomaly-names.ts";
import { operationRecord } from "../datum/operation-record.ts";
import type { UndecidedModel, ViolatedModel } from "./decide.ts";
import { clientOrderRecord, cycleRecord } from "./elle/cycle-records.ts";
import { classifyCycle } from "./elle/graph/cycle-kinds.ts";
import { PROCESS, REALTIME, RW, WR, WW } from "./elle/graph/relation.ts";
import { boundaryOf, modelsImplying } from "./elle/model/boundary.ts";
import type { Access, Cycle, Dependency, Violation } from "./isolation/violation.ts";
import { isWrite, type Transaction, type WriteFunction } from "./transaction.ts";

const RELATIONS = { ww: WW, wr: WR, rw: RW, process: PROCESS, realtime: REALTIME } as const;

export type ViolationName =
  Exclude<Violation["kind"], "cycle"> | CycleName | "inferred-cycle" | "stale-read" | "fractured-read";

/**
 * The name of a violation in `anomaly-types`.
 *
 * A dependency with an `otherwise` field is inferred. No read reveals the order of its two versions, but the
 * opposite order would close another cycle. A cycle with an inferred dependency gets one of our own names. In
 * these examples, one process runs T1 and then T2:
 *
 *     stale-read       T1: w(x,1)   T2: w(x,2)          T3, later in that process: r(x)=1
 *                      T3 -rw-> T2 -process-> T3
 *     fractured-read   T1: w(x,1)   T2: w(x,2) w(y,2)   T3, in another process: r(x)=1 r(y)=2
 *                      T3 -rw-> T2 -wr-> T3
 *
 * In both, `otherwise` is T2 -ww-> T1 -process-> T2. Any other inferred cycle is an `inferred-cycle`, such as
 * the example in isolation/witness.ts.
 */
export function anomalyName(violation: Violation): ViolationName {
  if (violation.kind !== "cycle") return violation.kind;
  const { cycle } = violation;
  // Use Adya's names only for cycles without inferred edges. Those names imply which models are violated, but
  // an inferred edge holds only under the model that was checked.
  const isInferred = cycle.some((dependency) => "otherwise" in dependency);
  if (!isInferred) return classifyCycle(cycle.map(({ type }) => RELATIONS[type]));
  if (!cycle.every(hasEvidentOrder)) return "inferred-cycle";
  // The patterns below expect the rw edge first. They rely on witness.ts: it closes an inferred cycle with an
  // rw edge when possible, and lists that edge first.
  const types = cycle.map(({ type }) => type).join(" ");
  if (types === "rw process" || types === "rw realtime") return "stale-read";
  return types === "rw wr" ? "fractured-read" : "inferred-cycle";
}

/**
 * Whether a dependency's version order is certain. It is certain if the opposite order would directly
 * contradict the reads or the client order. If not, both orders lead to an anomaly, and we cannot tell which
 * anomaly happened.
 *
 * A contradiction is direct if the cycle in `otherwise` has no rw edge and no inferred edge. Without
 * `otherwise`, the order is always certain.
 */
function hasEvidentOrder(dependency: Dependency): boolean {
  const otherwise = "otherwise" in dependency ? dependency.otherwise : [];
  return otherwise.every((edge) => edge.type !== "rw" && !("otherwise" in edge));
}

export function violationResult({ model, violation }: ViolatedModel, write: WriteFunction): DatumRecord {
  const name = anomalyName(violation);
  const { not, alsoNot } = boundaryOf(modelsImplying(model));
  return {
    "anomaly-types": new EdnList([keyword(name)]),
    anomalies: { [name]: [violationRecord(violation, write)] },
    not: new Set(not.map(keyword)),
    "also-not": new Set(alsoNot.map(keyword)),
  };
}

/** `:undecided` says for each model why it was not decided. */
export function undecidedResult(undecided: readonly UndecidedModel[]): DatumRecord {
  return {
    undecided: undecided.map(({ model, cause, weakerModel }) => ({
      model: keyword(model),
      reason: keyword(cause.reason),
      satisfies: weakerModel === null ? null : keyword(weakerModel),
    })),
  };
}

function violationRecord(violation: Violation, write: WriteFunction): DatumRecord {
  const mop = ({ step }: Access): Datum => [keyword(isWrite(step) ? write : "r"), step.key, step.value];
  if (violation.kind === "cycle") {
    return {
      ...cycleToRecord(anomalyName(violation), violation.cycle),
      txns: violation.transactions.map(completion),
    };
  }
  if (violation.kind === "no-version-order") {
    return { keys: violation.keys, txns: violation.transactions.map(completion) };
  }
  const read = { op: completion(violation.read.transaction), mop: mop(violation.read) };
  switch (violation.kind) {
    case "garbage-read":
      return { ...read, element: violation.value };
    case "internal":
      return { ...read, "earlier-mop": mop(violation.earlier) };
    case "incompatible-order":
      return {
        ...read,
        key: violation.read.step.key,
        values: [violation.otherRead.step.value, violation.read.step.value],
      };
    case "reordered-appends": {
      const { first, second } = violation;
      return {
        ...read,
        writer: completion(first.transaction),
        values: [first.step.value, second.step.value],
      };
    }
    case "G1a":
    case "G1b":
    case "future-read":
    case "duplicate-elements":
      return {
        ...read,
        writer: completion(violation.write.transaction),
        element: violation.write.step.value,
      };
  }
}

function completion(transaction: Transaction): Datum {
  return operationRecord(transaction.completion);
}

function cycleToRecord(name: string, cycle: Cycle): DatumRecord {
  const operations = cycle.map(({ from }) => from.completion);
  return cycleRecord(name, operations, cycle.map(dependencyRecord));
}

function dependencyRecord(dependency: Dependency): DatumRecord {
  const { type, from, to } = dependency;
  // Only a `DataDependency` has steps. A `ClientDependency` relates whole transactions.
  if (!("toStep" in dependency)) return clientOrderRecord(RELATIONS[type], from, to);
  const { fromStep, toStep } = dependency;
  const record = { type: keyword(type), key: fromStep.key, value: fromStep.value };
  return type === "wr" ? record : { ...record, "value'": toStep.value };
}
