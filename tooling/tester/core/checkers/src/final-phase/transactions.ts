/**
 * Checks the final phase of a transactional workload. The cluster is idle by then, so each new write must
 * become visible on every node. Replicas may still disagree on keys from the main phase, because weak
 * consistency models do not specify how to resolve concurrent writes. But whichever write wins, a key with an
 * acknowledged write cannot end up empty.
 */
import {
  type Call,
  type Datum,
  followCalls,
  itemsOf,
  Keyword,
  lazily,
  type Operation,
  pairCalls,
} from "@gossip-glomers/trace";
import { type Identity, identityOf, isSameDatum } from "../datum/identity.ts";
import type { CompletedCall } from "../echo/echo.ts";
import { elementsOf } from "../transactions/transaction.ts";
import { type Divergence, listFinalCalls, type Omission, type ReplicaRead } from "./final-phase.ts";

interface Step {
  readonly key: Datum;
  readonly value: Datum;
}

/**
 * Returns a check for stale reads. A read is stale if it misses the latest acknowledged write of the final
 * phase, or finds nothing in a key with an earlier acknowledged write.
 */
export function inspectFinalReads(
  history: readonly Operation[],
): (call: CompletedCall) => Omission | undefined {
  const getEarlierWrites = lazily(() => indexMainWrites(history));
  const writes = listFinalCalls(history)
    .filter(({ completion }) => completion.type === "ok")
    .flatMap((call) => listSteps(call.invocation, "write").map((step) => ({ ...step, call })));
  return ({ invocation, completion }) => {
    for (const { key, value } of listSteps(completion, "read")) {
      const due = writes.filter(
        (write) => isSameDatum(write.key, key) && write.call.completion.index < invocation.index,
      );
      const latest = due.pop();
      // The read is stale only if all its values come from earlier acknowledged writes. A value from an
      // indeterminate write is acceptable, because that write may have taken effect last.
      const isOutdated = (element: Datum) => due.some((write) => isSameDatum(write.value, element));
      if (latest !== undefined && elementsOf(value).every(isOutdated)) {
        const overwritten = due.findLast((write) => isSameDatum(write.value, value))?.call;
        return { kind: "unread-write", key, write: latest.call, ...(overwritten && { overwritten }) };
      }
      const lost = elementsOf(value).length === 0 ? getEarlierWrites().get(identityOf(key)) : undefined;
      if (lost !== undefined) return { kind: "unread-write", key, write: lost };
    }
    return undefined;
  };
}

/** Returns each key's last acknowledged write of the main phase. */
function indexMainWrites(history: readonly Operation[]): ReadonlyMap<Identity, CompletedCall> {
  const writes = new Map<Identity, CompletedCall>();
  followCalls(
    history,
    (invocation) => invocation,
    (completion, invocation) => {
      if (completion.type !== "ok" || invocation === undefined || invocation.final === true) return;
      for (const { key } of listSteps(invocation, "write"))
        writes.set(identityOf(key), { invocation, completion });
    },
  );
  return writes;
}

/** Compares the reads that precede the rounds of writes. Returns at most one divergence for each key. */
export function findDivergedKeys(history: readonly Operation[]): readonly Divergence[] {
  const firstReads = new Map<Identity, CompletedCall & Step>();
  const divergences = new Map<Identity, Divergence>();
  const getWriters = lazily(() => indexWriters(history));
  for (const call of listFirstReads(history)) {
    for (const step of listSteps(call.completion, "read")) {
      const identity = identityOf(step.key);
      const read = { ...call, ...step };
      const first = firstReads.getOrInsert(identity, read);
      if (divergences.has(identity) || isSameDatum(elementsOf(first.value), elementsOf(read.value))) continue;
      divergences.set(identity, {
        key: step.key,
        // Lazy, because indexing the writes scans the history, and only a report needs them.
        get reads() {
          return [withWrite(getWriters(), first), withWrite(getWriters(), read)] as const;
        },
      });
    }
  }
  return [...divergences.values()];
}

/** Keeps only the last successful attempt at each read, because an earlier one may have come too soon. */
function listFirstReads(history: readonly Operation[]): Iterable<CompletedCall> {
  const reads = new Map<string, CompletedCall>();
  for (const call of listFinalCalls(history)) {
    const { invocation, completion } = call;
    // A repeated read may include a write, so only a transaction without reads starts the rounds.
    const keys = listSteps(invocation, "read").map(({ key }) => key);
    if (keys.length === 0) break;
    if (completion.type === "ok") reads.set(`${invocation.process} ${identityOf(keys)}`, call);
  }
  return reads.values();
}

/** Maps each pair of a key and a value to the first transaction that wrote it. */
function indexWriters(history: readonly Operation[]): ReadonlyMap<Identity, Call> {
  const writers = new Map<Identity, Call>();
  for (const call of pairCalls(history)) {
    for (const { key, value } of listSteps(call.invocation, "write"))
      writers.getOrInsert(identityOf([key, value]), call);
  }
  return writers;
}

function withWrite(writers: ReadonlyMap<Identity, Call>, read: CompletedCall & Step): ReplicaRead {
  const latest = elementsOf(read.value).at(-1) ?? null;
  const call = writers.get(identityOf([read.key, latest]));
  const write = call?.completion ? { invocation: call.invocation, completion: call.completion } : undefined;
  return { ...read, write };
}

function listSteps({ value: txn }: Operation, kind: "read" | "write"): readonly Step[] {
  const steps: Step[] = [];
  for (const step of itemsOf(txn) ?? []) {
    const [f, key = null, value = null] = itemsOf(step) ?? [];
    const isRead = f instanceof Keyword && f.name === "r";
    if (isRead === (kind === "read")) steps.push({ key, value });
  }
  return steps;
}
