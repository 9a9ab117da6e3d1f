/** The wording of findings about sets. */

import type { UnexpectedValue as UnexpectedRead } from "@gossip-glomers/checkers";
import type { Nanoseconds } from "@gossip-glomers/trace";
import { endSentence, listNodes, pluralize } from "../english.ts";
import type { HistoryValue, Renderer } from "../params.ts";
import { formatTime } from "../time.ts";
import { formatOperand } from "../values.ts";

/** Sentences abbreviate set elements that are longer than this. */
export const MAX_ELEMENT_CHARS = 20;

interface ClientStep {
  readonly client: string;
  /** Null in a history without a trace. */
  readonly node: string | null;
  readonly value: HistoryValue;
}

interface ReadStep extends ClientStep {
  readonly found: "present" | "missing" | "string" | "nested";
}

const PRESENCE: { readonly [Found in ReadStep["found"]]: string } = {
  present: "present",
  missing: "missing",
  string: "present only as a string",
  nested: "present only inside another element",
};

/** A value is missing from the last read on some nodes. This says what happened on those nodes earlier. */
export type Absence =
  /** None of the nodes received the value. */
  | "never-received"
  /** None of the nodes ever returned the value. */
  | "never-read"
  /** All of the nodes had returned the value earlier. */
  | "forgotten"
  /** Some of the nodes had returned the value earlier. */
  | "partly-forgotten";

/** The reasons why a read should not contain a value. They also serve as finding kinds. */
export type UnexpectedValueKind = UnexpectedRead["kind"];

interface AbsentValue {
  readonly nodes: readonly string[];
  /** The number of nodes that answered reads. */
  readonly nodeCount: number;
  readonly value: string;
  readonly absence: Absence;
  readonly isAcknowledged: boolean;
}

interface UnexpectedValue {
  /** Null in a history without a trace. */
  readonly node: string | null;
  readonly value: HistoryValue;
  readonly reason: UnexpectedValueKind;
}

export const SET_WORDING = {
  // The headlines, which state the symptom that clients observed
  "value-missing": (p: AbsentValue): string => formatAbsentValue(p),
  "collection-returned-as-value": (p: { node: string; value: HistoryValue }): string =>
    `${p.node} returned a whole collection as if it were one value.`,
  "value-missing-from-history": (p: { value: string; isAcknowledged: boolean }): string =>
    `Value ${p.value} ${p.isAcknowledged ? "was acknowledged" : "had been read"}, but is missing from some final reads.`,
  "later-read-lacks-value": (p: { value: string; addedAt: Nanoseconds; readEndedAt: Nanoseconds }): string =>
    `A client sent value ${p.value} at ${formatTime(p.addedAt)}, and the read that ended at ${formatTime(p.readEndedAt)} did not return it.`,
  "values-never-read": (p: { count: number }): string =>
    `${pluralize(p.count, "acknowledged value")} came too late for the last read, and ${p.count === 1 ? "was" : "were"} not checked.`,
  "value-vanished": (p: { node: string; value: HistoryValue }, renderer: Renderer): string =>
    `${p.node} returned value ${formatOperand(p.value, renderer, MAX_ELEMENT_CHARS)}, but omitted it from a later read.`,
  "unexpected-value": (p: UnexpectedValue, renderer: Renderer): string => {
    const value = formatOperand(p.value, renderer, MAX_ELEMENT_CHARS);
    return `A read${p.node === null ? "" : ` on ${p.node}`} returned value ${value}${UNEXPECTED_VALUE_CLAUSES[p.reason]}.`;
  },

  // A node received the value, and dropped it.
  "value-read-then-lost": (p: { node: string; value: number; at: Nanoseconds }): string =>
    `${p.node} still returned value ${p.value} at ${formatTime(p.at)}, but omitted it from the next read.`,
  "number-delivered": (p: { node: string; from: string; type: string; value: number }): string =>
    `${p.node} received ${formatMessageType(p.type)} from ${p.from} containing the number ${p.value}.`,

  // A node sent no values at all.
  "topology-named-neighbours": (p: { node: string; neighbours: readonly string[] }): string =>
    `The "topology" message listed ${listNodes(p.neighbours)} as ${p.node}'s ${p.neighbours.length === 1 ? "neighbour" : "neighbours"}.`,
  "node-logged": (p: { node: string; text: string }): string => endSentence(`${p.node} logged: ${p.text}`),

  "nothing-to-check": "Nothing could be checked: no value was acknowledged and read afterwards.",
  "stale-set-read": (p: { value: string; isAcknowledged: boolean }): string =>
    `Stale read: value ${p.value} is missing from a read that began after the value ${p.isAcknowledged ? "was acknowledged" : "had been read"}.`,
  "label-element": (p: { value: string }): string => `value ${p.value}`,
  "label-given": (p: { value: HistoryValue; at: Nanoseconds }, renderer: Renderer): string =>
    `value ${formatOperand(p.value, renderer)}, sent at ${formatTime(p.at)}`,
  "label-given-to": (p: { value: HistoryValue; node: string; at: Nanoseconds }, renderer: Renderer): string =>
    `value ${formatOperand(p.value, renderer)}, sent to ${p.node} at ${formatTime(p.at)}`,

  // Steps between clients and nodes
  "step-gives-value": (p: ClientStep, renderer: Renderer): string => {
    const receiver = p.node === null ? "" : ` to ${p.node}`;
    return `${p.client} sends value ${formatOperand(p.value, renderer, MAX_ELEMENT_CHARS)}${receiver}`;
  },
  "step-acknowledges": (p: { node: string | null }): string => `${p.node ?? "the node"} acknowledges it`,
  "step-reads-value": (p: ReadStep, renderer: Renderer): string => {
    const source = p.node === null ? "" : ` from ${p.node}`;
    return `${p.client} reads${source}: value ${formatOperand(p.value, renderer, MAX_ELEMENT_CHARS)} is ${PRESENCE[p.found]}`;
  },

  // Steps between nodes
  "step-sends-without": (p: { from: string; to: string; type: string; value: number }): string =>
    `${p.from} sends ${formatMessageType(p.type)} to ${p.to} without value ${p.value}`,

  "advice-init-names-nodes": 'This workload sends no "topology" message. The "init" message lists the nodes.',

  "advice-maelstrom-misses-stale-reads":
    "Maelstrom misses this, because it checks the last read overall, not each node's last read.",
} as const;

function formatMessageType(type: string): string {
  return type === "" ? "a message" : `"${type}"`;
}

const UNEXPECTED_VALUE_CLAUSES: { readonly [Kind in UnexpectedValueKind]: string } = {
  "value-nobody-sent": ", which no client ever sent",
  "read-before-sent": " before a client sent it",
  "failed-but-read": ", although the request to add it had failed",
  "duplicate-in-read": " more than once",
};

function formatAbsentValue({ nodes, nodeCount, value, absence, isAcknowledged }: AbsentValue): string {
  const premise = `Value ${value} was ${isAcknowledged ? "acknowledged" : "present earlier"}`;
  if (nodes.length === nodeCount && nodeCount > 1) {
    const wasRead = absence === "forgotten" || absence === "partly-forgotten";
    return wasRead
      ? `${premise}, but reads no longer return it.`
      : `${premise}, but no read ever returned it.`;
  }
  const affected = listNodes(nodes, nodeCount);
  const symptoms: { readonly [Each in Absence]: string } = {
    "never-received": `never reached ${listNodes(nodes, nodeCount, "or")}`,
    "never-read": `${affected} never returned it`,
    forgotten: `${affected} stopped returning it`,
    "partly-forgotten": `is missing from the last read on ${affected}`,
  };
  return `${premise}, but ${symptoms[absence]}.`;
}
