/**
 * Classifies a cycle of dependencies. Adya has three kinds of dependency of a transaction B on A:
 *
 *     A -wr-> B   B read what A wrote.
 *     A -ww-> B   B overwrote what A wrote.
 *     A -rw-> B   A's read missed what B wrote. This is an anti-dependency.
 *
 * A model may add `process` or `realtime`: A completed before B began. Most cycles of two transactions have a
 * common name. The first row that fits gives it:
 *
 *     rw, and the reader had to see the writer                 stale read
 *     rw, and the read saw a value that the writer replaced    intermediate read
 *     rw + wr on one key                                       non-repeatable read
 *     rw + wr on different keys                                read skew
 *     rw, and both read one version, then wrote that key       lost update
 *     rw + rw on different keys                                write skew
 *
 * The first two rows come first because a single read shows them, which is easier to follow than a cycle.
 */

import {
  type Cycle,
  type CycleEdge,
  type DataDependency,
  type Dependency,
  elementsOf,
  formatValue,
  isSameDatum,
  lastWrite,
  type MicroOperation,
  REALTIME,
  RW,
  readsOfKey,
  type Transaction,
  WR,
} from "@gossip-glomers/checkers";
import type { Datum } from "@gossip-glomers/trace";
import { nameClient } from "../evidence/operations.ts";
import { describeNodeOrClient } from "../steps/history-params.ts";
import type { Phenomenon } from "../wording/phenomena.ts";
import { phrase } from "../wording/phrase.ts";
import { toReadResult } from "../wording/read-result.ts";
import type { Anomaly } from "./anomaly.ts";
import type { TransactionContext } from "./context.ts";
import { describeIntermediateRead, describeInternalAnomaly, describeStaleRead } from "./read-anomalies.ts";

export function toDependency({ relation, from, to, fromStep, toStep }: CycleEdge): Dependency {
  // Real-time and process edges involve no read or write, so they have no steps.
  if (fromStep === undefined || toStep === undefined) {
    return { type: relation === REALTIME ? "realtime" : "process", from, to };
  }
  const ends = { from, to, fromStep, toStep };
  if (relation === RW) return { type: "rw", ...ends };
  return { type: relation === WR ? "wr" : "ww", ...ends };
}

/** @param suspect the transaction to mark as wrong if the cycle has no common name */
export function describeCycle(context: TransactionContext, cycle: Cycle, suspect: Transaction): Anomaly {
  const dataDependencies = cycle.filter((dependency) => "toStep" in dependency);
  // Sort the rw edges by when their readers completed, latest first. The latest reader had the best chance to
  // see the other transactions' writes.
  const misses = dataDependencies
    .filter(({ type }) => type === "rw")
    .sort((a, b) => b.from.completion.index - a.from.completion.index);

  const transactions = cycle.map(({ from }) => from);
  const anomaly: Anomaly = {
    phenomenon: namePhenomenon(cycle, misses.length),
    headline: phrase("txn-cycle", { count: cycle.length }),
    wrongTxn: suspect,
    others: transactions,
    microOps: dataDependencies.map(({ toStep }) => toStep),
    missedWrites: misses,
    cycle,
  };
  const unnamed = { ...anomaly, isUnnamed: true };
  const [miss] = misses;
  if (cycle.length !== 2 || miss === undefined) return unnamed;

  // The checks below follow the rows of the table at the top of the file.
  const stale = misses.find(({ from, to }) => context.mustSee(from, to));
  if (stale !== undefined) return describeStaleRead(context, stale);

  const intermediate = misses.find((dependency) => isIntermediateRead(context, dependency));
  if (intermediate !== undefined) {
    const { from: reader, fromStep: step, to: writer } = intermediate;
    return describeIntermediateRead(context, { reader, step, writer, value: getLatestValue(step) });
  }

  // The edge that leads back from the writer to the reader. Undefined if it is `process` or `realtime`.
  const back = dataDependencies.find((dependency) => dependency !== miss);
  if (back?.type === "wr") return describePartialRead(context, miss, back);
  if (isLostUpdate(miss)) return { ...anomaly, ...describeLostUpdate(context, miss) };
  const isWriteSkew = back?.type === "rw" && back.toStep.keyIdentity !== miss.toStep.keyIdentity;
  return isWriteSkew ? { ...anomaly, ...describeWriteSkew(context, miss, back) } : unnamed;
}

/** Whether the read saw a value that the writing transaction itself later overwrote (Adya's G1b). */
function isIntermediateRead(context: TransactionContext, miss: DataDependency): boolean {
  const { fromStep: read, to: writer } = miss;
  const value = getLatestValue(read);
  if (context.findWrite(read, value)?.transaction !== writer) return false;
  return !isSameDatum(lastWrite(writer.requestedSteps, read)?.value, value);
}

/** The value of a register, or the last element of a list. */
function getLatestValue(read: MicroOperation): Datum {
  return elementsOf(read.value).at(-1) ?? null;
}

/** Adya's name for a cycle, which depends on its number of rw edges. */
function namePhenomenon(cycle: Cycle, antiDependencyCount: number): Phenomenon {
  if (antiDependencyCount > 1) return "anti-dependency-cycle";
  if (antiDependencyCount === 1) return "single-anti-dependency";
  return cycle.some(({ type }) => type === "wr") ? "circular-information-flow" : "write-cycle";
}

/** Describes a reader that saw one of a transaction's writes (`seen`), but missed another (`miss`). */
function describePartialRead(
  context: TransactionContext,
  miss: DataDependency,
  seen: DataDependency,
): Anomaly {
  const { from: reader, to: writer } = miss;
  const missedWrites = [{ ...miss, seenWrite: seen.fromStep }];
  // Compare the keys of the two reads. The read is `fromStep` in an rw edge (`miss`), and `toStep` in a wr
  // edge (`seen`).
  const readsSameKeyTwice = miss.fromStep.keyIdentity === seen.toStep.keyIdentity;
  if (readsSameKeyTwice) {
    const isMissFirst = reader.steps.indexOf(miss.fromStep) < reader.steps.indexOf(seen.toStep);
    const laterRead = isMissFirst ? seen.toStep : miss.fromStep;
    return { ...describeInternalAnomaly(context, reader, laterRead), others: [writer] };
  }
  return {
    phenomenon: "read-skew",
    headline: phrase("txn-read-skew", {
      ...describeNodeOrClient(context.run, reader.completion),
      key: formatValue(seen.toStep.key),
      missedKey: formatValue(miss.toStep.key),
    }),
    wrongTxn: reader,
    others: [writer],
    microOps: [seen.toStep, miss.toStep],
    missedWrites,
  };
}

/** Whether both transactions read the same version of a key, and then wrote to that key. */
function isLostUpdate({ from, fromStep, to }: DataDependency): boolean {
  return [from, to].every((txn) => hasUpdated(txn, fromStep));
}

/** Whether a transaction read the same version as `read`, and later wrote to that key. */
function hasUpdated({ status, steps }: Transaction, read: MicroOperation): boolean {
  const write = lastWrite(steps, read);
  if (status !== "ok" || write === undefined) return false;
  const earlierReads = readsOfKey(steps.slice(0, steps.indexOf(write)), read);
  return earlierReads.some(({ value }) => isSameDatum(elementsOf(value), elementsOf(read.value)));
}

type NamedCycle = Pick<Anomaly, "phenomenon" | "headline">;

function describeLostUpdate(context: TransactionContext, { from, fromStep, to }: DataDependency): NamedCycle {
  return {
    phenomenon: "lost-update",
    headline: phrase("txn-lost-update", {
      client: nameClient(context.run, to.completion),
      otherClient: nameClient(context.run, from.completion),
      key: formatValue(fromStep.key),
      result: toReadResult(fromStep.value),
    }),
  };
}

function describeWriteSkew(
  context: TransactionContext,
  later: DataDependency,
  earlier: DataDependency,
): NamedCycle {
  return {
    phenomenon: "write-skew",
    headline: phrase("txn-write-skew", {
      client: nameClient(context.run, earlier.from.completion),
      otherClient: nameClient(context.run, later.from.completion),
      key: formatValue(earlier.fromStep.key),
      otherKey: formatValue(later.fromStep.key),
    }),
  };
}
