/** Computes which nodes have which values of a broadcast or set, according to their last reads. */

import { checkSetFull, identityOf, type SetRead } from "@gossip-glomers/checkers";
import type { Finding, ValueRoutes } from "@gossip-glomers/diagnostics";
import type { Run } from "@gossip-glomers/trace";
import { joinWithAnd } from "../format.ts";
import type { Headline } from "../summary/run-summary.ts";

export interface Coverage {
  /** The nodes that answered at least one read. */
  readonly nodes: readonly string[];
  /** In the order in which clients sent them. */
  readonly values: readonly ValueCoverage[];
}

/** A node is in neither list if its last read lacks the value, but did not have to contain it. */
export interface ValueCoverage {
  readonly value: number;
  /** The node that received the value from the client. */
  readonly origin: string | null;
  readonly presentOn: readonly string[];
  readonly missingOn: readonly string[];
}

export function isMissingSomewhere({ missingOn }: ValueCoverage): boolean {
  return missingOn.length > 0;
}

/** False for a run that was cut short, where an absent value may still have been on its way. */
export function reportsMissingValues(findings: readonly Finding[]): boolean {
  return findings.some(({ kind }) => kind === "lost-element" || kind === "stale-element");
}

/** The checker decides which values are missing. Returns null if none is. */
export function computeCoverage(run: Run, routes: ValueRoutes, allNodes: readonly string[]): Coverage | null {
  const { history, convergence } = checkSetFull(run).analysis;
  const lastReads = new Map<string | undefined, SetRead>();
  for (const read of history.reads) lastReads.set(run.operationEvents.get(read.completion.index)?.node, read);
  const rows = allNodes.flatMap((node) => {
    const read = lastReads.get(node);
    return read === undefined ? [] : [{ node, read, contents: new Set(read.values) }];
  });

  const values = routes.values.map((value) => {
    const absence = convergence.missing.get(identityOf(value));
    const mustContain = ({ invocation }: SetRead): boolean =>
      absence !== undefined &&
      (invocation.index > absence.known.index || invocation === absence.lastAbsent.invocation);
    const presentOn: string[] = [];
    const missingOn: string[] = [];
    for (const { node, read, contents } of rows) {
      if (contents.has(value)) presentOn.push(node);
      else if (mustContain(read)) missingOn.push(node);
    }
    return { value, origin: routes.arrivalsOf(value)[0]?.node ?? null, presentOn, missingOn };
  });
  return values.some(isMissingSomewhere) ? { nodes: rows.map(({ node }) => node), values } : null;
}

/** The headline for a missing value that no case explains. */
export function describeUnexplained({ value, missingOn }: ValueCoverage): Headline {
  return {
    headline: `Value ${value} is missing on ${joinWithAnd(missingOn)}.`,
    because:
      "This value has no diagram, because this report explains only some cases. The timeline follows it.",
  };
}
