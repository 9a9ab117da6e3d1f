/** Wording for violations that only the complete checks find, and for models that they leave undecided. */
import type { Phrase, Renderer } from "../wording/phrase.ts";

/** Transactions are named after the index of their completion in the history, as in Elle: `T7`. */
interface CycleStop {
  readonly transaction: string;
  /** The type of the dependency that leads to the next transaction. */
  readonly type: string;
}

interface ForcedOrder {
  readonly key: string;
  readonly older: string;
  readonly newer: string;
  /** The cycle that the opposite order would close. */
  readonly cycle: readonly CycleStop[];
}

interface NamedStep {
  readonly transaction: string;
  readonly step: Phrase;
}

function printCycle(cycle: readonly CycleStop[]): string {
  const stops = cycle.map(({ transaction, type }) => `${transaction} -${type}-> `);
  return stops.join("") + (cycle[0]?.transaction ?? "");
}

export const VIOLATION_WORDING = {
  "violates-model": (p: { count: number; model: string }): string =>
    `${p.count} transactions together violate ${p.model}.`,
  "cycle-is-forbidden":
    "In whichever order their writes took effect, their dependencies form a cycle that this model forbids.",
  "every-write-order-fails": ({ keys }: { readonly keys: readonly string[] }): string =>
    `Every order of their writes to ${keys.length === 1 ? "key" : "keys"} ${keys.join(", ")} leads to a cycle of dependencies that this model forbids.`,
  "reordered-appends": (p: { node: string; second: string; key: string; first: string }): string =>
    `${p.node} showed ${p.second} in key ${p.key} without ${p.first} before it.`,
  "appends-keep-their-order": (p: { first: string; second: string }): string =>
    `One transaction appended ${p.first} and then ${p.second}.`,
  "step-of-transaction": (p: NamedStep, renderer: Renderer): string =>
    `${p.transaction}: ${renderer.phrase(p.step)}`,

  "dependency-wr": (p: { from: string; to: string; content: string; key: string }): string =>
    `${p.from} -wr-> ${p.to}: ${p.to} read ${p.from}'s ${p.content} in key ${p.key}.`,
  "dependency-ww": (p: { from: string; to: string; newer: string; older: string; key: string }): string =>
    `${p.from} -ww-> ${p.to}: ${p.to}'s ${p.newer} follows ${p.from}'s ${p.older} in key ${p.key}.`,
  "dependency-rw": (p: { from: string; to: string; key: string; content: string }): string =>
    `${p.from} -rw-> ${p.to}: ${p.from}'s read of key ${p.key} missed ${p.to}'s ${p.content}.`,
  "dependency-process": (p: { from: string; to: string; client: string }): string =>
    `${p.from} -process-> ${p.to}: ${p.client} ran ${p.from} before ${p.to}.`,
  "dependency-realtime": (p: { from: string; to: string }): string =>
    `${p.from} -realtime-> ${p.to}: ${p.from} completed before ${p.to} began.`,
  "order-is-revealed": (p: { reader: string; key: string; older: string; newer: string }): string =>
    `${p.reader}'s read of key ${p.key} shows that ${p.older} comes before ${p.newer}.`,
  "order-is-forced": ({ key, older, newer, cycle }: ForcedOrder): string =>
    `${older} comes before ${newer} in key ${key}, or else ${printCycle(cycle)} would be a cycle.`,
  "proof-is-longer": "The rest of the proof is left out.",
  "detail-anomaly-name": (p: { name: string; model: string }): string =>
    `Anomaly: ${p.name}. It violates ${p.model}.`,

  "model-undecided": (p: { model: string }): string =>
    `It is not known whether the history satisfies ${p.model}.`,
  "search-out-of-budget": (p: { count: number }): string =>
    `The search gave up after ${p.count} steps. An anomaly that depends on the order of writes which no read reveals was not ruled out.`,
  "search-interrupted":
    "The search was interrupted. An anomaly that depends on the order of writes which no read reveals was not ruled out.",
  "read-is-ambiguous": (p: { key: string }): string =>
    `A read of key ${p.key} returned a value that was written more than once. Anomalies that involve such reads were not ruled out.`,
  "advice-write-unique-values": "Write each value to a key only once.",
  "no-complete-check": (p: { model: string }): string =>
    `There is no complete check for this model. The history violates ${p.model}, which would have implied it.`,
  "weaker-model-holds": (p: { model: string }): string => `It does satisfy ${p.model}.`,
  "advice-session-sees-own-writes":
    "A client's later reads must see its confirmed write, until a newer one replaces it.",
} as const;
