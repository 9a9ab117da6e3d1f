/**
 * Derives Adya's three direct dependencies from the versions of a key (MAELSTROM.md 15.3):
 *
 * - wr: the writer of a version precedes its readers;
 * - ww: the writer of a version precedes the writer of a later version;
 * - rw: the readers of a version precede the writer of a later version.
 */
import { type Datum, keyword } from "@gossip-glomers/history";
import { isWrite, type MicroOperation, type Transaction } from "../transaction.ts";
import type { ExplainDependency } from "./cycle-records.ts";
import type { GraphBuilder } from "./graph/graph.ts";
import { RW, relationNames, WR, WW } from "./graph/relation.ts";

export interface Version {
  readonly key: Datum;
  /** The value of a register, or the last element of a list. */
  readonly value: Datum;
  writers: Transaction[];
  readers: Transaction[];
  /** Versions that are known to come later, though not necessarily next. The list may have duplicates. */
  successors: Version[];
}

export function createVersion(key: Datum, value: Datum): Version {
  return { key, value, writers: [], readers: [], successors: [] };
}

/**
 * Appends to `list`, and returns the list to use from now on. To save memory, an empty list is replaced with
 * a literal: the first `push` would reserve 17 slots, and most of these lists hold one element.
 */
export function appendCompactly<T>(list: T[], element: T): T[] {
  if (list.length === 0) return [element];
  list.push(element);
  return list;
}

export function addDataEdges(
  versions: Iterable<Version>,
  graph: GraphBuilder,
  { allowSelfEdges }: { readonly allowSelfEdges: boolean },
): void {
  function linkAll(sources: readonly Transaction[], targets: readonly Transaction[], relation: number): void {
    for (const from of sources) {
      for (const to of targets) {
        if (from !== to || allowSelfEdges) graph.link(from.id, to.id, relation);
      }
    }
  }

  for (const { writers, readers, successors } of versions) {
    linkAll(writers, readers, WR);
    for (const successor of successors) {
      linkAll(writers, successor.writers, WW);
      linkAll(readers, successor.writers, RW);
    }
  }
}

/** @param versionOf returns the version read or written by a micro-operation */
export function createExplainer(versionOf: (step: MicroOperation) => Version | undefined): ExplainDependency {
  return (relation, from, to) => {
    const type = keyword(relationNames(relation).join());
    const beginsAtWrite = relation !== RW;
    const endsAtWrite = relation !== WR;
    for (const toStep of to.steps) {
      const toVersion = isWrite(toStep) === endsAtWrite ? versionOf(toStep) : undefined;
      if (toVersion === undefined) continue;
      for (const fromStep of from.steps) {
        if (fromStep.keyIdentity !== toStep.keyIdentity || isWrite(fromStep) !== beginsAtWrite) continue;
        const fromVersion = versionOf(fromStep);
        if (fromVersion === undefined) continue;
        const { key, value, successors } = fromVersion;
        if (relation === WR && fromVersion === toVersion) {
          return { record: { type, key, value }, fromStep, toStep };
        }
        if (relation !== WR && successors.includes(toVersion)) {
          return { record: { type, key, value, "value'": toStep.value }, fromStep, toStep };
        }
      }
    }
    return undefined;
  };
}
