/** Wording of this folder's advice, steps, labels and other phrases that have no proof. */
import { formatValue } from "@gossip-glomers/checkers";

interface Models {
  readonly models: readonly string[];
}

/** The models that the challenges and most databases speak of. */
const WELL_KNOWN = "read-uncommitted, read-committed, snapshot-isolation, serializable, strict-serializable";

interface RequestedStep {
  readonly key: string;
  readonly f: "read" | "write" | "append";
  readonly value: string;
  /** Whether the step before it has the same key. */
  readonly isSameKey: boolean;
}

interface ReadResult {
  readonly key: string;
  /** Null if the key was empty. */
  readonly value: string | null;
}

function printStep({ f, key, value, isSameKey }: RequestedStep): string {
  if (f === "read") return isSameKey ? "reads it" : `reads key ${key}`;
  return isSameKey ? `${f}s ${value}` : `${f}s ${value} to key ${key}`;
}

export const TRANSACTION_WORDING = {
  "advice-key-is-string-in-json": (p: { key: string }): string =>
    `JSON object keys are strings. Do you look for ${p.key}, or for "${p.key}"?`,
  "advice-read-own-writes":
    "A read must see what its own transaction wrote before it, even if that is not committed yet.",
  "advice-answer-with-copy": ({ mayWriteFirst }: { readonly mayWriteFirst: boolean }): string =>
    `${mayWriteFirst ? "Are writes done first? Or does" : "Does"} the answer hold the list itself, which then grows? Answer with a copy.`,
  "advice-last-step-is-read": "Does it count as read-only because its last step is a read?",
  "advice-undo-all-writes": "Are all its writes undone, the last one first?",
  "detail-elle-names": ({ names }: { readonly names: readonly string[] }): string =>
    `Elle's names: ${names.join(", ")}`,
  "step-sends-key": (p: {
    from: string;
    to: string;
    key: string;
    values: readonly number[];
    isList: boolean;
  }): string =>
    `${p.from} sends ${p.to} key ${p.key} with ${p.isList ? formatValue(p.values) : p.values.join(" and ")}`,
  "step-transaction": ({ client, steps }: { client: string; steps: readonly RequestedStep[] }): string =>
    `${client} ${steps.map(printStep).join(", ")}`,
  // A history without a trace names no nodes, so there the node is the client's process itself.
  "step-refuses-transaction": ({ node, client }: { node: string; client: string }): string =>
    node === client ? `${client}'s transaction aborts` : `${node} refuses ${client}`,
  "step-confirms-transaction": ({ node, client }: { node: string; client: string }): string =>
    node === client ? `${client}'s transaction commits` : `${node} confirms ${client}'s transaction`,
  "step-answers-transaction": (p: {
    node: string;
    client: string;
    hasWrites: boolean;
    reads: readonly ReadResult[];
  }): string => {
    const reads = p.reads.map(({ key, value }) => `key ${key} is ${value ?? "empty"}`);
    const lead = p.node === p.client ? `${p.client} gets` : `${p.node} answers ${p.client}`;
    return `${lead}: ${p.hasWrites ? "ok, " : ""}${reads.join(", ")}`;
  },
  "models-unchecked": ({ models }: Models): string => `Nothing was checked for ${models.join(" and ")}.`,
  "models-without-anomalies": ({ models }: Models): string =>
    `Elle knows the name, but no anomaly that breaks ${models.length === 1 ? "this model" : "these models"}. Among those that are checked are ${WELL_KNOWN}.`,
  "models-unknown": ({ models }: Models): string =>
    `Elle has no consistency model ${models.join(", ")}, so nothing was checked.`,
  "advice-known-models": (): string => `Among the known ones are ${WELL_KNOWN}.`,
  "advice-keys-share-list": "Do several keys share one list?",
  "advice-clients-append-numbers": "Clients append numbers.",
  "phantom-element-stops-check":
    "With an element from nowhere no order of the transactions can be told, so nothing else was checked.",
  "advice-validate-reads-at-commit":
    "What a transaction read, even a missing key, must be unchanged when it commits: check it then, or lock it.",
  "advice-no-order-explains": "No order of them explains that.",
  "advice-agree-on-order":
    "One of them must come first in all keys, at all nodes: lock the keys, or agree on an order.",
  "advice-write-skew":
    "This looks like write skew: does a commit lock or check every key, even one that is only read?",
  "long-cycle": "Too many transactions to show would each have to precede the next, in a circle.",
  "long-cycle-has-no-order": "So no order of them explains what they saw.",
  "empty-transaction-graph": "No transaction read what another one had written, so nothing could be checked.",
  "maelstrom-on-empty-graph": "Maelstrom calls this unknown for lists, and invalid for registers.",
  "cycle-search-timeout": "Too many transactions depend on each other for all contradictions to be found.",
  "advice-shorter-run": "A shorter run, or one with fewer clients, is checked whole.",
  "advice-retry-from-fresh-copy":
    "Does a retry keep the appends of a refused try? Start each try from a fresh copy of what was read.",
  "advice-answer-with-last-try":
    "Carry out the whole transaction again for each try, and answer with the last result.",
  "advice-one-transaction-at-a-time":
    "Each must see what the one before it wrote: finish that first, or lock what it uses.",
  "advice-redo-every-step":
    "After a refused cas, does it redo every step, including the reads? Or finish one transaction first.",
  "advice-replicas-need-one-order": "Nodes with copies must agree on one order, or ask one of them.",
  "advice-store-before-confirming": "Store it before it is confirmed.",
  "advice-lock-or-recheck-reads":
    "Lock or recheck every key that is read, even a missing one. Does the check cover all commits since the read?",
  "advice-wait-or-error-0": "Wait for the answer. If none comes, reply with error 0.",
  "advice-transaction-in-one-message": "Send each transaction in one message, and apply it all at once.",
  "advice-transaction-in-one-cas":
    "Store the transaction with one cas, or hold a lock that all nodes share, until it ends.",
  "advice-share-one-lock": "Does each node take a lock of its own? All nodes must use the same one.",
  "advice-lock-for-every-transaction":
    "Does every transaction, even one that only reads, hold the lock from start to end?",
  "advice-key-lookup-or-earlier-try": (p: { key: string }): string =>
    `Does it look for ${p.key} instead of "${p.key}", or keep something from an earlier try?`,
  "advice-unique-list-names": "Give each list a unique name.",
  "advice-both-in-one-message": "Send both in one message.",
  "advice-keep-newest-value": "Keep the newest value, not what comes last: give each a number.",
  "advice-last-write-wins":
    "Of a transaction's writes to one key, the last must win. Are they applied in reverse, or do their versions tie?",
  "advice-write-dropped-or-stale-copy": "Did it drop that write, or answer from a cache or an old copy?",
  "advice-recompute-from-last-read":
    "Work out each change from what was read last. If a cas is refused, carry out the whole transaction again.",
  "advice-cas-from-read-value": "Use a cas from what was read, and start over if it is refused.",
  "advice-same-append-order": "Does every node apply all appends of each transaction, and in the same order?",
  "advice-lock-until-end":
    "Nothing may come between the steps of a transaction: a lock must last until its end.",
  "advice-append-at-end":
    "An append must keep what is there, and belongs at the end. Is the list sorted, or are steps applied in reverse?",
  "advice-keys-share-object":
    "Is that the value just written to another key? Do several keys share one object or variable?",
  "advice-steps-in-order":
    "Carry out the steps in order, with nothing in between, and let each read see the writes before it.",
  "advice-changes-before-commit":
    "Does it change shared or cached data before it commits, and not undo that?",
  "advice-append-applied-twice":
    "Was an append resent and carried out again? Does a retry keep the appends of an earlier try?",
  "advice-hide-uncommitted-writes": "Show nothing of a transaction before it has succeeded.",
  "advice-later-reads-see-write":
    "Every later read must see a confirmed write, until a newer one replaces it.",
  "advice-show-only-last-write":
    "Only a transaction's last write to a key may be shown, stored or sent to other nodes.",
  "advice-one-node-per-transaction": "Let one node carry out a whole transaction, or lock all its keys.",
  "advice-writes-done-first":
    "Are writes done first, or does something stay from an earlier try of the transaction?",
  "advice-finish-transaction-first":
    "Finish one transaction before the next begins. If there is a lock, hold it until the last answer is there.",
  "advice-undo-appends-in-reverse": "Undo every append, the last one first.",
  "advice-undo-writes-in-reverse": "Undo the writes in reverse order.",
  "advice-rollback-order": "Does its rollback undo the writes in reverse order?",
  "advice-write-at-end-or-roll-back":
    "Write only at the end, or roll back everywhere. If the outcome is unknown, answer with error 0.",
  "detail-allowed-by-model":
    "Elle does not look for this under the consistency model that was asked for; under a stronger one it does.",
  "advice-read-returns-last-write":
    "Answer a read with the last value written to the key, or with null if there is none.",
  "not-replicated": "The nodes never send each other anything.",
  "only-own-writes-shown": "So each of them shows only what its own clients wrote.",
  "advice-repeat-every-step":
    "The answer must repeat every step as it was asked, even after a retry. Only reads get a value.",
  "phantom-element": (p: { node: string; got: string; key: string }): string =>
    `${p.node} showed ${p.got} in key ${p.key}, which nobody had appended there.`,
  "duplicate-append": (p: { content: string; key: string }): string =>
    `Clients appended ${p.content} to key ${p.key} twice.`,
  "duplicate-append-stops-check":
    "Who appended what can be told only if each value is appended once, so nothing was checked.",
  "duplicate-write": (p: { content: string; key: string }): string =>
    `Clients wrote ${p.content} to key ${p.key} twice.`,
  "duplicate-write-stops-check":
    "Who wrote what can be told only if each value is written once, so nothing was checked.",
  "read-is-no-list": (p: { node: string; key: string; got: string }): string =>
    `${p.node} answered a read of key ${p.key} with ${p.got}, which is no list.`,
  "advice-read-returns-list":
    "Answer with the list of all that was appended to the key, or with null if nothing was.",
  "mixed-keys": (p: { node: string }): string =>
    `${p.node} answers with keys of another type than the request had.`,
  "advice-keep-key-types": (p: {
    keyType: string;
    key: string;
    otherKeyType: string;
    otherKey: string;
  }): string =>
    `Some keys are ${p.keyType}s, as ${p.key}, and others ${p.otherKeyType}s, as ${p.otherKey}. Answer with the keys of the request.`,
} as const;
