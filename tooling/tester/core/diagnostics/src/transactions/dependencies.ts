/** States the dependencies of a cycle one by one, so that a reader can check each against the diagram. */

import {
  type Cycle,
  type DataDependency,
  type Dependency,
  formatValue,
  type Transaction,
} from "@gossip-glomers/checkers";
import { nameClient } from "../evidence/operations.ts";
import { type Phrase, phrase } from "../wording/phrase.ts";
import type { TransactionContext } from "./context.ts";

/** As in Elle, a transaction is named after the index of its completion: 7 is printed as `T7`. */
export function numberTransaction({ completion }: Transaction): number {
  return completion.index;
}

export function describeDependency(context: TransactionContext, dependency: Dependency): Phrase {
  const ends = { from: numberTransaction(dependency.from), to: numberTransaction(dependency.to) };
  if (!("toStep" in dependency)) {
    if (dependency.type === "realtime") return phrase("txn-dependency-realtime", ends);
    return phrase("txn-dependency-process", {
      ...ends,
      client: nameClient(context.run, dependency.from.completion),
    });
  }
  const key = formatValue(dependency.toStep.key);
  const fromValue = formatValue(dependency.fromStep.value);
  const toValue = formatValue(dependency.toStep.value);
  switch (dependency.type) {
    case "wr":
      return phrase("txn-dependency-wr", { ...ends, key, value: fromValue });
    case "ww":
      return phrase("txn-dependency-ww", { ...ends, key, older: fromValue, newer: toValue });
    case "rw":
      return phrase("txn-dependency-rw", { ...ends, key, value: toValue });
  }
}

/**
 * Lists a cycle's data dependencies. A dependency may be justified by another cycle (`otherwise`), so those
 * cycles are included recursively.
 */
export function collectDataDependencies(mainCycle: Cycle): readonly DataDependency[] {
  const cycles = new Set([mainCycle]);
  const dependencies: DataDependency[] = [];
  // A set's iterator also visits the cycles that the loop adds.
  for (const cycle of cycles) {
    for (const dependency of cycle) {
      if (!("toStep" in dependency)) continue;
      dependencies.push(dependency);
      if (dependency.otherwise !== undefined) cycles.add(dependency.otherwise);
    }
  }
  return dependencies;
}

/**
 * A ww or rw dependency orders two versions of a key. Explains how the checker inferred that order, or
 * returns undefined if it recorded no reason.
 */
export function justifyVersionOrder(dependency: DataDependency): Phrase | undefined {
  const { type, fromStep, toStep, source, revealedBy, otherwise } = dependency;
  const olderWrite = type === "rw" ? source?.step : fromStep;
  if (olderWrite === undefined) return undefined;
  const order = {
    key: formatValue(toStep.key),
    older: formatValue(olderWrite.value),
    newer: formatValue(toStep.value),
  };
  if (revealedBy !== undefined) {
    return phrase("version-order-revealed", { ...order, reader: numberTransaction(revealedBy.transaction) });
  }
  if (otherwise === undefined) return undefined;
  const cycle = otherwise.map((edge) => ({ transaction: numberTransaction(edge.from), type: edge.type }));
  return phrase("version-order-forced", { ...order, cycle });
}
