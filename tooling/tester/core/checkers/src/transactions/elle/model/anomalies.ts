/**
 * The anomalies of transactional histories, and which imply which.
 *
 * The names are Adya's ("Weak Consistency", 1999), with Elle's suffixes: `-item` if every anti-dependency is
 * on a single key and not on a predicate, `-process` or `-realtime` if the cycle needs that order. An anomaly
 * implies another if every history with the first has the second. For example, a cycle of ww edges (G0) is
 * also a cycle of ww and wr edges (G1c), and it stays a cycle if process order is added (G0-process).
 *
 * Suppose A implies B. A model that prohibits B then also prohibits A (boundary.ts), and a search that has
 * found A skips B (cycle-kinds.ts).
 */
import { invert, type NameGraph, reachable } from "./name-graph.ts";

/**
 * Implications between cycles. They hold in the `-process` and `-realtime` variants too (MAELSTROM.md 15.1).
 */
const CYCLE_IMPLICATIONS: Readonly<Record<string, readonly string[]>> = {
  G0: ["G1c"],
  G1c: ["G1"],
  G1: [],
  "G-single-item": ["G-single", "G-nonadjacent-item"],
  // G-single implies G-SIb, because the same cycle appears in Adya's start-ordered graph.
  "G-single": ["G-nonadjacent", "G-SIb"],
  "G-nonadjacent-item": ["G-nonadjacent", "G2-item"],
  "G-nonadjacent": ["G2"],
  "G2-item": ["G2"],
  G2: [],
};

const OTHER_IMPLICATIONS: Readonly<Record<string, readonly string[]>> = {
  // Adya defines G1 as the union of G1a, G1b and G1c.
  G1a: ["G1"],
  G1b: ["G1"],
  // If two reads fit no single order of appends, one of them saw a version that never committed.
  "incompatible-order": ["G1a"],
  // If a transaction reads its own later write, it has a wr edge to itself. That edge is a cycle.
  "future-read": ["G1c"],
  // Appending to an aborted version amounts to reading it.
  "dirty-update": ["G1a"],
  // Two updates of one version are write skew on a single item (Bailis et al.).
  "lost-update": ["write-skew", "G2-item"],
  "write-skew": ["G2"],
};

function buildImplications(): NameGraph {
  const graph = new Map(Object.entries(OTHER_IMPLICATIONS));
  for (const [kind, implied] of Object.entries(CYCLE_IMPLICATIONS)) {
    const impliedWith = (suffix: string): string[] => implied.map((name) => name + suffix);
    graph.set(kind, [...implied, `${kind}-process`]);
    graph.set(`${kind}-process`, [...impliedWith("-process"), `${kind}-realtime`]);
    graph.set(`${kind}-realtime`, impliedWith("-realtime"));
  }
  return graph;
}

const implies = buildImplications();
const impliedBy = invert(implies);

/** `anomalies` and all that they imply. */
export function impliedAnomalies(anomalies: Iterable<string>): ReadonlySet<string> {
  return reachable(implies, anomalies);
}

/** Returns the given anomalies, plus every anomaly that implies any of them. */
export function anomaliesImplying(anomalies: Iterable<string>): ReadonlySet<string> {
  return reachable(impliedBy, anomalies);
}
