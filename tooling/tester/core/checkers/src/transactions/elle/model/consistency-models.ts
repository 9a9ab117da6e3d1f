/**
 * Elle's consistency models: their names, their hierarchy, and the anomalies that each prohibits
 * (MAELSTROM.md 15.1).
 *
 * A model has one canonical name, Adya's if there is one ("PL-2"), and may have friendly names
 * ("read-committed"). The sources are Adya 1999; Bailis et al., "Highly Available Transactions"; Cerone,
 * Bernardi and Gotsman 2015; Daudjee and Salem 2004 and 2006; Zuikeviciute and Pedone 2005; and Liu et al.
 * ("ROLA", whose model Elle calls update-atomic). The strong and session variants below serializability are
 * Elle's own.
 */
import type { NameGraph } from "./name-graph.ts";

/** The canonical name for each friendly name. If a model has several friendly names, results use the last. */
const ALIASES: Readonly<Record<string, string>> = {
  "consistent-view": "PL-2+",
  "conflict-serializable": "PL-3",
  "cursor-stability": "PL-CS",
  "forward-consistent-view": "PL-FCV",
  "monotonic-snapshot-read": "PL-MSR",
  "monotonic-view": "PL-2L",
  "read-committed": "PL-2",
  "read-uncommitted": "PL-1",
  "repeatable-read": "PL-2.99",
  serializable: "PL-3",
  "snapshot-isolation": "PL-SI",
  "strict-serializable": "PL-SS",
  "strong-serializable": "PL-SS",
  "update-serializable": "PL-3U",
  "strong-session-read-uncommitted": "strong-session-PL-1",
  "strong-session-read-committed": "strong-session-PL-2",
  "strong-read-uncommitted": "strong-PL-1",
  "strong-read-committed": "strong-PL-2",
};

/** A history that satisfies the model on the left satisfies those on the right. */
const WEAKER_MODELS: Readonly<Record<string, readonly string[]>> = {
  "PL-SS": [
    "PL-3",
    "PL-SI",
    "linearizable",
    "session-serializable",
    "strong-snapshot-isolation",
    "strong-session-serializable",
  ],
  "strong-session-serializable": ["PL-3", "strong-session-snapshot-isolation"],
  "strong-snapshot-isolation": ["strong-session-snapshot-isolation", "strong-PL-2"],
  "strong-session-snapshot-isolation": ["PL-SI", "strong-session-PL-2"],
  "strong-PL-2": ["strong-session-PL-2", "strong-PL-1"],
  "strong-PL-1": ["strong-session-PL-1"],
  "strong-session-PL-2": ["PL-2", "strong-session-PL-1"],
  "strong-session-PL-1": ["PL-1"],

  "PL-3": ["PL-2.99", "PL-3U", "PL-SI", "view-serializable"],
  "PL-3U": ["PL-FCV"],
  "PL-SI": ["PL-FCV", "PL-MSR", "monotonic-atomic-view", "parallel-snapshot-isolation", "prefix"],
  "PL-FCV": ["PL-2+"],
  "PL-2+": ["PL-CS", "PL-2L"],
  "PL-2.99": ["PL-CS", "monotonic-atomic-view"],
  "parallel-snapshot-isolation": ["causal-cerone", "update-atomic"],
  prefix: ["causal-cerone"],
  "causal-cerone": ["read-atomic"],
  "update-atomic": ["read-atomic"],
  "read-atomic": ["monotonic-atomic-view"],
  "monotonic-atomic-view": ["PL-2"],
  "PL-CS": ["PL-2"],
  "PL-2L": ["PL-2"],
  "PL-MSR": ["PL-2"],
  "PL-2": ["PL-1"],

  "session-serializable": ["1SR"],
  linearizable: ["sequential"],
  sequential: ["causal"],
  causal: ["writes-follow-reads", "PRAM"],
  PRAM: ["monotonic-reads", "monotonic-writes", "read-your-writes"],
};

/** The anomalies that each model prohibits in addition to those of weaker models. */
const PROHIBITED_ANOMALIES: Readonly<Record<string, readonly string[]>> = {
  // The last two are impossible in Adya's formalism, in which each key has one total order of versions.
  "PL-1": ["G0", "duplicate-elements", "cyclic-versions"],
  "PL-2": ["G1"],
  "PL-CS": ["G1", "G-cursor", "lost-update"],
  "PL-2L": ["G1", "G-monotonic"],
  "PL-MSR": ["G1", "G-MSR"],
  "PL-2+": ["G1", "G-single"],
  "PL-FCV": ["G1", "G-SIb"],
  "PL-3U": ["G1", "G-update"],
  "PL-2.99": ["G1", "G2-item", "lost-update"],
  "PL-3": ["G1", "G2", "internal", "predicate-read-miss"],
  // Cerone & Gotsman 2016: snapshot isolation prohibits every cycle in which no two anti-dependencies are
  // adjacent.
  "PL-SI": ["G1", "G-SI", "G-nonadjacent", "internal"],
  "PL-SS": ["G1", "G1c-realtime", "G2-realtime"],
  "read-atomic": ["internal", "G1a", "future-read"],
  "causal-cerone": ["internal", "G1a"],
  "parallel-snapshot-isolation": ["internal", "G1a"],
  prefix: ["internal", "G1a"],
  "update-atomic": ["lost-update"],
  "strong-session-PL-1": ["G0-process"],
  "strong-session-PL-2": ["G1c-process"],
  "strong-PL-1": ["G0-realtime"],
  "strong-PL-2": ["G1c-realtime"],
  "strong-session-snapshot-isolation": ["internal", "G1-process", "G-nonadjacent-process"],
  "strong-snapshot-isolation": ["internal", "G1-realtime", "G-nonadjacent-realtime"],
  "strong-session-serializable": ["G1-process", "G2-process"],
};

/** For each canonical model, the models that are directly below it in the hierarchy. */
export const strongerThan: NameGraph = new Map(Object.entries(WEAKER_MODELS));

/**
 * Maps each canonical model to the anomalies that it prohibits directly. Each list includes
 * `<model>-cycle-exists`.
 */
export const prohibits: NameGraph = new Map(
  Object.entries(PROHIBITED_ANOMALIES).map(([model, kinds]) => [model, [...kinds, `${model}-cycle-exists`]]),
);

const canonicalNames: ReadonlyMap<string, string> = new Map(Object.entries(ALIASES));
const friendlyNames = new Map([...canonicalNames].map(([friendly, canonical]) => [canonical, friendly]));

/** All friendly and canonical names, sorted. */
export const consistencyModelNames: readonly string[] = [
  ...new Set([...canonicalNames, ...strongerThan].flat(2)),
].sort();

/** For example, `PL-2` for `read-committed`. A canonical name is returned unchanged. */
export function canonicalModelName(name: string): string {
  return canonicalNames.get(name) ?? name;
}

/** The name that results use, for example `read-committed` for `PL-2`. */
export function friendlyModelName(canonical: string): string {
  return friendlyNames.get(canonical) ?? canonical;
}
