/** Computes which nodes have which values of a broadcast or set, according to their final reads. */

import { findLastReads, type ValueRoutes } from "@gossip-glomers/diagnostics";
import type { Run } from "@gossip-glomers/history";

export interface Coverage {
  /** The nodes that answered at least one read. */
  readonly nodes: readonly string[];
  /** In the order in which clients sent them. */
  readonly values: readonly ValueCoverage[];
}

export interface ValueCoverage {
  readonly value: number;
  /** The node that received the value from the client. */
  readonly origin: string | null;
  readonly missingOn: readonly string[];
}

export function isMissingSomewhere({ missingOn }: ValueCoverage): boolean {
  return missingOn.length > 0;
}

/** Returns null if every node has every value. */
export function computeCoverage(run: Run, ways: ValueRoutes, allNodes: readonly string[]): Coverage | null {
  const reads = findLastReads(run);
  const nodes = allNodes.filter((node) => reads.has(node));
  const acknowledgedWrites = run.history.filter(({ type, f }) => type === "ok" && f !== "read");
  const acknowledged = new Set(acknowledgedWrites.map(({ value }) => value));
  const values = ways.values.map((value) => {
    const lacking = nodes.filter((node) => reads.get(node)?.has(value) !== true);
    // An unacknowledged write that no node shows may never have happened, so nothing is missing.
    const mayNotExist = lacking.length === nodes.length && !acknowledged.has(value);
    return { value, origin: ways.arrivalsOf(value)[0]?.node ?? null, missingOn: mayNotExist ? [] : lacking };
  });
  return values.some(isMissingSomewhere) ? { nodes, values } : null;
}
