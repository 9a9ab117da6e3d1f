/**
 * Derives Adya's three direct dependencies from the versions of a key (MAELSTROM.md 15.3):
 *
 * - wr: the writer of a version precedes its readers;
 * - ww: the writer of a version precedes the writer of a later version;
 * - rw: the readers of a version precede the writer of a later version.
 */
import { type Datum, keyword } from "@gossip-glomers/trace";
import type { MicroOperation, Transaction } from "../transaction.ts";
import type { DependencyExplanation, ExplainDependency } from "./cycle-records.ts";
import type { GraphBuilder } from "./graph/graph.ts";
import { RW, relationNames, WR, WW } from "./graph/relation.ts";

/**
 * A version's rw edges go through a hub (graph.ts) if it has more readers than this, and more overwriters
 * too. Plain edges are faster to search, and up to this limit their number is linear.
 */
const MAX_PLAIN_FAN = 16;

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
    if (successors.length === 0) continue;
    const overwriters = distinct(distinct(successors).flatMap((successor) => successor.writers));
    const distinctReaders = distinct(readers);
    linkAll(writers, overwriters, WW);
    if (Math.min(distinctReaders.length, overwriters.length) > MAX_PLAIN_FAN) {
      graph.linkThroughHub(idsOf(distinctReaders), idsOf(overwriters));
    } else {
      linkAll(distinctReaders, overwriters, RW);
    }
  }
}

function distinct<T>(items: readonly T[]): readonly T[] {
  return items.length < 2 ? items : [...new Set(items)];
}

function idsOf(transactions: readonly Transaction[]): readonly number[] {
  return transactions.map(({ id }) => id);
}

/**
 * Returns a function that finds the two steps behind a dependency. If several pairs of steps qualify, it
 * picks the earliest step of `to`, and breaks ties by the earliest step of `from`.
 *
 * @param versionOf returns the version read or written by a micro-operation
 */
export function createExplainer(versionOf: (step: MicroOperation) => Version | undefined): ExplainDependency {
  /**
   * Maps each version that the transaction read or wrote (see `kind`) to the position of its first such step.
   */
  function indexVersions({ steps }: Transaction, kind: MicroOperation["kind"]): ReadonlyMap<Version, number> {
    const positions = new Map<Version, number>();
    for (const [position, step] of steps.entries()) {
      const version = step.kind === kind ? versionOf(step) : undefined;
      if (version !== undefined && !positions.has(version)) positions.set(version, position);
    }
    return positions;
  }

  return (relation, from, to) => {
    const type = keyword(relationNames(relation).join());
    const fromPositions = indexVersions(from, relation === RW ? "read" : "write");
    const toPositions = indexVersions(to, relation === WR ? "read" : "write");
    let earliest: DependencyExplanation | undefined;
    let earliestPosition = to.steps.length;
    for (const [fromVersion, fromPosition] of fromPositions) {
      const { key, value, successors } = fromVersion;
      const fromStep = from.steps[fromPosition];
      for (const toVersion of relation === WR ? [fromVersion] : successors) {
        const toPosition = toPositions.get(toVersion) ?? earliestPosition;
        const toStep = to.steps[toPosition];
        if (toPosition >= earliestPosition || fromStep === undefined || toStep === undefined) continue;
        const record = relation === WR ? { type, key, value } : { type, key, value, "value'": toStep.value };
        earliest = { record, fromStep, toStep };
        earliestPosition = toPosition;
      }
    }
    return earliest;
  };
}
