/** The wording of findings about transactions. */
import { endSentence, formatTimes, nameOrIt } from "../english.ts";
import type { HistoryParams, HistoryValue, NestedPhrase, Renderer } from "../params.ts";
import { nameAnomaly, PHENOMENA, type Phenomenon } from "../phenomena.ts";
import { formatReadResult, type ReadResult } from "../read-result.ts";
import { formatOperand } from "../values.ts";

export interface RequestedMicroOp {
  readonly f: "read" | "write" | "append";
  readonly key: string;
  /** Null for a read. */
  readonly value: string | null;
}

export interface ReturnedRead {
  readonly key: string;
  readonly result: ReadResult;
}

interface Parties {
  /** Null for a history without a trace. */
  readonly node: string | null;
  readonly client: string;
}

interface LabelledStep {
  readonly transaction: number;
  readonly step: NestedPhrase;
}

/**
 * A dependency between two transactions. Each transaction is identified by the history index of its
 * completion.
 */
interface Edge {
  readonly from: number;
  readonly to: number;
}

interface VersionOrder {
  readonly key: string;
  readonly older: string;
  readonly newer: string;
}

interface CycleStop {
  readonly transaction: number;
  /** The type of the dependency that leads to the next transaction. */
  readonly type: string;
}

interface Models {
  readonly models: readonly string[];
}

const WELL_KNOWN_MODELS =
  "read-uncommitted, read-committed, snapshot-isolation, serializable, strict-serializable";

/**
 * How many list elements a step shows. The relevant value may be anywhere in the list, so we allow twice
 * Maelstrom's usual list length.
 */
const MAX_ELEMENTS_IN_STEP = 32;

/** A micro-operation as it appears in a message: `["append", 8, 1]`. */
export interface QuotedMicroOp {
  readonly f: "r" | "w" | "append";
  readonly key: string;
  readonly value: ReadResult;
}

/** The node that ran a transaction, or its client if the history names no nodes. */
interface Party extends HistoryParams {
  readonly node: string;
}

/** A node returns a result, and a client receives it. */
function formatReturned({ node, isClient }: Party): string {
  return `${node} ${isClient ? "received" : "returned"}`;
}

function formatReply({ node, isClient }: Party, request: string, reply: string): string {
  return isClient
    ? `${node} received ${reply} in reply to ${request}`
    : `${node} replied to ${request} with ${reply}`;
}

interface KeyAtNode extends Party {
  readonly key: string;
}

/** One value that a client wrote or appended. */
interface ValueAtNode extends KeyAtNode {
  readonly value: string;
}

interface ReadAtNode extends KeyAtNode {
  readonly result: ReadResult;
}

interface TwoReads extends ReadAtNode {
  readonly otherNode: string;
  readonly otherResult: ReadResult;
}

interface TwoClients {
  readonly client: string;
  readonly otherClient: string;
  readonly key: string;
}

export const TRANSACTION_WORDING = {
  // Headlines
  "txn-aborted-read": (p: ValueAtNode): string =>
    `Aborted read: ${formatReturned(p)} value ${p.value} for key ${p.key}, which only a failed transaction wrote.`,
  "txn-intermediate-read": (p: ValueAtNode & { finalValue: string }): string =>
    `Intermediate read: ${formatReturned(p)} value ${p.value} for key ${p.key}, but the writing transaction's final value was ${p.finalValue}.`,
  "txn-garbage-read": (p: ValueAtNode): string =>
    `Garbage read: ${formatReturned(p)} value ${p.value} for key ${p.key}, but no client had written it to that key.`,
  "txn-future-read": (p: ValueAtNode): string =>
    `Future read: ${formatReturned(p)} value ${p.value} for key ${p.key}, which the same transaction writes only after that read.`,
  "txn-stale-read": (p: ReadAtNode & { writer: string; value: string }): string => {
    const write = `${nameOrIt(p.writer, p.node)} had ${p.isClient ? "committed" : "acknowledged"}`;
    if (Array.isArray(p.result)) {
      return `Stale read: ${formatReturned(p)} the list at key ${p.key} without value ${p.value}, which ${write}.`;
    }
    return `Stale read: ${formatReturned(p)} ${formatReadResult(p.result)} for key ${p.key} after ${write} value ${p.value}.`;
  },
  "txn-read-skew": (p: KeyAtNode & { missedKey: string }): string =>
    `Read skew: ${formatReturned(p)} a transaction's write to key ${p.key}, but not its write to key ${p.missedKey}.`,
  "txn-lost-update": (p: TwoClients & { result: ReadResult }): string =>
    endSentence(
      `Lost update: ${p.client} and ${p.otherClient} each changed key ${p.key} after reading ${formatReadResult(p.result)}`,
    ),
  "txn-write-skew": (p: TwoClients & { otherKey: string }): string =>
    `Write skew: ${p.client} and ${p.otherClient} missed each other's writes (keys ${p.key} and ${p.otherKey}).`,
  "txn-cycle": (p: { count: number }): string =>
    p.count === 2
      ? "Dependency cycle: two transactions would each have to precede the other."
      : `Dependency cycle: each of ${p.count} transactions would have to precede the next one in the cycle.`,
  "txn-non-repeatable-read": (p: ReadAtNode & { earlierResult: ReadResult }): string =>
    `Non-repeatable read: ${formatReturned(p)} ${formatReadResult(p.earlierResult)} and then ${formatReadResult(p.result)} for key ${p.key} within one transaction.`,
  "txn-own-write-missed": (p: ReadAtNode & { value: string }): string =>
    `${formatReturned(p)} ${formatReadResult(p.result)} for key ${p.key}, although the same transaction wrote value ${p.value} before that read.`,
  "txn-read-contradicts-own-steps": (p: ReadAtNode): string =>
    `${formatReturned(p)} ${formatReadResult(p.result)} for key ${p.key}, which contradicts that transaction's earlier operations.`,
  "txn-duplicate-element": (p: ValueAtNode & { count: number }): string =>
    `Duplicate element: value ${p.value} was appended to key ${p.key} once, but ${formatReturned(p)} it ${formatTimes(p.count)}.`,
  "txn-incompatible-order": (p: TwoReads): string =>
    endSentence(
      `Incompatible order: ${p.otherNode} read ${formatReadResult(p.otherResult)} from key ${p.key}, but ${p.node} read ${formatReadResult(p.result)}`,
    ),
  "txn-reordered-appends": (p: KeyAtNode & { first: string; second: string }): string =>
    `${formatReturned(p)} value ${p.second} for key ${p.key} without value ${p.first} before it, although one transaction appended ${p.first} and then ${p.second}.`,
  "txn-reply-alters-step": (
    p: Party & {
      requested: QuotedMicroOp;
      returned: QuotedMicroOp | null;
    },
  ): string =>
    `${formatReply(p, `the operation ${formatQuotedMicroOp(p.requested)}`, formatQuotedMicroOp(p.returned))}.`,
  "txn-never-replicated": (): string => "The nodes exchanged no messages.",

  "txn-writes-confirmed-in-turn": (p: ValueAtNode & { olderValue: string }): string =>
    `${p.node} itself had acknowledged value ${p.olderValue} before it was asked to write value ${p.value}.`,
  "txn-write-never-shown-again": (p: ValueAtNode): string =>
    `No later read on ${p.node} returned value ${p.value} either.`,

  // The rule that a malformed reply breaks
  "advice-read-returns-list": "Return the list of all values appended to the key, or null if there are none.",
  "advice-repeat-every-step":
    "The reply must repeat every operation in the request, and fill in only the values of reads.",

  // Steps
  "step-txn-request": (p: { client: string; microOps: readonly RequestedMicroOp[] }): string =>
    `${p.client} ${p.microOps.map((microOp, index) => formatMicroOp(microOp, p.microOps[index - 1])).join(", ")}`,
  "step-txn-aborts": ({ node, client }: Parties): string =>
    node === null ? `${client}'s transaction aborts` : `${node} aborts ${client}'s transaction`,
  "step-txn-commits": ({ node, client }: Parties): string =>
    node === null ? `${client}'s transaction commits` : `${node} acknowledges ${client}'s transaction`,
  "step-txn-returns": (p: Parties & { hasWrites: boolean; reads: readonly ReturnedRead[] }): string => {
    const subject = p.node === null ? `${p.client} receives` : `${p.node} replies to ${p.client}`;
    return `${subject}: ${p.hasWrites ? "ok, " : ""}${p.reads.map(formatRead).join(", ")}`;
  },
  "step-txn-labelled": (p: LabelledStep, renderer: Renderer): string =>
    `T${p.transaction}: ${renderer.phrase(p.step)}`,
  "step-sends-key": (p: { from: string; to: string; key: string; values: readonly number[] }): string =>
    `${p.from} sends ${p.values.length === 1 ? "value" : "values"} ${p.values.join(", ")} for key ${p.key} to ${p.to}`,

  // Details
  "detail-phenomenon": (p: { phenomenon: Phenomenon }): string => PHENOMENA[p.phenomenon],
  "detail-elle-names": (p: { names: readonly string[] }): string =>
    `Elle's names: ${p.names.map(nameAnomaly).join(", ")}`,
  "detail-violated-model": (p: { name: string; model: string }): string =>
    `Anomaly: ${nameAnomaly(p.name)}. It violates ${p.model}.`,
  "anomaly-allowed": "The consistency model of this run allows that.",
  "detail-allowed-by-model":
    "Elle does not check for this anomaly under the requested consistency model, but does under a stronger one.",

  // The dependencies of a cycle
  "txn-dependency-wr": (p: Edge & { key: string; value: string }): string =>
    `T${p.from} -wr-> T${p.to}: T${p.to} read T${p.from}'s value ${p.value} from key ${p.key}.`,
  "txn-dependency-ww": (p: Edge & { key: string; older: string; newer: string }): string =>
    `T${p.from} -ww-> T${p.to}: T${p.to}'s value ${p.newer} follows T${p.from}'s value ${p.older} in key ${p.key}.`,
  "txn-dependency-rw": (p: Edge & { key: string; value: string }): string =>
    `T${p.from} -rw-> T${p.to}: T${p.from}'s read of key ${p.key} missed T${p.to}'s value ${p.value}.`,
  "txn-dependency-process": (p: Edge & { client: string }): string =>
    `T${p.from} -process-> T${p.to}: ${p.client} ran T${p.from} before T${p.to}.`,
  "txn-dependency-realtime": (p: Edge): string =>
    `T${p.from} -realtime-> T${p.to}: T${p.from} completed before T${p.to} began.`,

  // The proof of a violation
  "transactions-violate-model": (p: { count: number; model: string }): string =>
    `${p.count} transactions together violate ${p.model}.`,
  "cycle-is-forbidden":
    "In whichever order their writes took effect, their dependencies form a cycle that this model forbids.",
  "every-write-order-fails": ({ keys }: { keys: readonly string[] }): string =>
    `Every order of their writes to ${keys.length === 1 ? "key" : "keys"} ${keys.join(", ")} leads to a cycle of dependencies that this model forbids.`,
  "version-order-revealed": (p: VersionOrder & { reader: number }): string =>
    `T${p.reader}'s read of key ${p.key} shows that value ${p.older} comes before value ${p.newer}.`,
  "version-order-forced": (p: VersionOrder & { cycle: readonly CycleStop[] }): string =>
    `Value ${p.older} comes before value ${p.newer} in key ${p.key}, or else ${formatCycle(p.cycle)} would be a cycle.`,
  "proof-is-truncated": "The rest of the proof is left out.",
  "cycle-too-long-to-show": "The transactions' dependencies form a cycle that is too long to show.",
  "cycle-has-no-order": "So no order of these transactions explains their results.",

  // Models that were not decided
  "consistency-model-undecided": (p: { model: string }): string =>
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
  "models-unchecked": ({ models }: Models): string => `Nothing was checked for ${models.join(" and ")}.`,
  "models-without-anomalies": ({ models }: Models): string =>
    `Elle recognises the name, but defines no anomaly that violates ${models.length === 1 ? "this model" : "these models"}. Models that can be checked include ${WELL_KNOWN_MODELS}.`,
  "models-unknown": ({ models }: Models): string =>
    `Elle has no consistency model ${models.join(", ")}, so nothing was checked.`,
  "advice-known-models": (): string => `Known models include ${WELL_KNOWN_MODELS}.`,

  // Histories that Elle cannot check
  "no-dependencies-to-check":
    "No transaction read what another one had written, so nothing could be checked.",
  "maelstrom-on-empty-graph": "Maelstrom calls this unknown for lists, and invalid for registers.",
  "cycle-search-timeout": "Too many transactions depend on each other for all cycles to be found.",
  "advice-shorter-run": "A shorter run, or one with fewer clients, can be checked completely.",
  "phantom-element": (p: ValueAtNode): string =>
    `${formatReturned(p)} value ${p.value} for key ${p.key}, but no client had appended it to that key.`,
  "phantom-element-stops-check":
    "Elle cannot order transactions around such an element, so nothing else was checked.",
  "duplicate-append": (p: { key: string; value: string }): string =>
    `Clients appended value ${p.value} to key ${p.key} twice.`,
  "duplicate-write": (p: { key: string; value: string }): string =>
    `Clients wrote value ${p.value} to key ${p.key} twice.`,
  "reply-invents-write": (
    p: Party & { requested: HistoryValue; returned: HistoryValue },
    renderer: Renderer,
  ): string =>
    `${formatReply(p, `the operation ${formatOperand(p.requested, renderer)}`, formatOperand(p.returned, renderer))}.`,
  "duplicate-stops-check": "A value identifies its writer only if it is unique, so nothing was checked.",
  "read-is-not-a-list": (p: ValueAtNode): string =>
    p.isClient
      ? `${p.node} received ${p.value} for key ${p.key}, which is not a list.`
      : `${p.node} replied to a read of key ${p.key} with ${p.value}, which is not a list.`,
  "mixed-keys": (p: Party): string => `${formatReturned(p)} keys of a different type than in the request.`,
  "advice-keep-key-types": (p: {
    keyType: string;
    key: string;
    otherKeyType: string;
    otherKey: string;
  }): string =>
    `Some keys are ${p.keyType}s, such as ${p.key}, and others ${p.otherKeyType}s, such as ${p.otherKey}. Return the keys exactly as in the request.`,
} as const;

/** The key is left out if the previous micro-operation has the same one. */
function formatMicroOp({ f, key, value }: RequestedMicroOp, previous: RequestedMicroOp | undefined): string {
  const isSameKey = previous?.key === key;
  if (f === "read") return isSameKey ? "reads it" : `reads key ${key}`;
  return isSameKey ? `${f}s ${value} to it` : `${f}s ${value} to key ${key}`;
}

function formatRead({ key, result }: ReturnedRead): string {
  return `key ${key} is ${result === null ? "empty" : formatReadResult(result, MAX_ELEMENTS_IN_STEP)}`;
}

function formatCycle(cycle: readonly CycleStop[]): string {
  const edges = cycle.map(({ transaction, type }) => `T${transaction} -${type}-> `);
  return `${edges.join("")}T${cycle[0]?.transaction}`;
}

function formatQuotedMicroOp(microOp: QuotedMicroOp | null): string {
  if (microOp === null) return "nothing";
  const { f, key, value } = microOp;
  return `["${f}", ${key}, ${value === null ? "null" : formatReadResult(value)}]`;
}
