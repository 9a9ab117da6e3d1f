/**
 * Checks the final phase of a transactional workload. The cluster is idle by then, so each new write must
 * become visible on every node. Replicas may still disagree on keys from the main phase, because weak
 * consistency models do not specify how to resolve concurrent writes. But whichever write wins, a key with an
 * acknowledged write cannot end up empty, or with a value that its writer had replaced.
 */
import { type Call, type Datum, lazily, type Operation, pairCalls } from "@gossip-glomers/trace";
import { type Identity, identityOf, isSameDatum } from "../datum/identity.ts";
import type { CompletedCall } from "../run/completed-call.ts";
import { elementsOf } from "../transactions/transaction.ts";
import {
  type Cluster,
  type Divergence,
  listFinalCalls,
  type Omission,
  type ReplicaRead,
} from "./final-phase.ts";
import { MainWrites, type Write } from "./lost-writes.ts";
import { type KeyAndValue, listSteps } from "./transaction-steps.ts";

/**
 * Returns a check for reads that miss an acknowledged write. A read must return the latest write of the final
 * phase, and must not find a written key empty. `lost-writes.ts` says when it may return an older value.
 */
export function inspectFinalReads(
  history: readonly Operation[],
  cluster: Cluster,
): (call: CompletedCall) => Omission | undefined {
  const mainWrites = new MainWrites(history, cluster);
  const finalWrites = listFinalCalls(history)
    .filter(({ completion }) => completion.type === "ok")
    .flatMap((call) => listSteps(call.invocation, "write").map((step): Write => ({ ...step, call })));

  function inspectRead(reader: CompletedCall, read: KeyAndValue): Omission | undefined {
    const { key, value } = read;
    const earlierWrites = finalWrites.filter(
      (write) => isSameDatum(write.key, key) && write.call.completion.index < reader.invocation.index,
    );
    const latest = earlierWrites.pop();
    if (latest === undefined) {
      if (elementsOf(value).length > 0) return mainWrites.findLostOwnWrite(reader, read);
      const write = mainWrites.findLastAcknowledged(key);
      return write === undefined ? undefined : { kind: "unread-write", key, write };
    }
    if (elementsOf(value).some((element) => isSameDatum(element, latest.value))) return undefined;
    // The read is stale only if all its values come from earlier acknowledged writes. A value from an
    // indeterminate write is acceptable, because that write may have taken effect last.
    const isOutdated = (element: Datum) => earlierWrites.some((write) => isSameDatum(write.value, element));
    if (!elementsOf(value).every(isOutdated)) return mainWrites.findLostOverwrite(read, latest);
    const overwritten = earlierWrites.findLast((write) => isSameDatum(write.value, value))?.call;
    return { kind: "unread-write", key, write: latest.call, ...(overwritten && { overwritten }) };
  }

  return (call) => {
    const omissions = listSteps(call.completion, "read").flatMap((read) => inspectRead(call, read) ?? []);
    // Prefer an `unread-write`, because it is simpler to explain than a `lost-write`.
    return omissions.find(({ kind }) => kind === "unread-write") ?? omissions[0];
  };
}

/**
 * Finds the keys on which nodes disagree before the final phase writes anything. Reports each key at most
 * once.
 */
export function findDivergedKeys(history: readonly Operation[]): readonly Divergence[] {
  const firstReads = new Map<Identity, CompletedCall & KeyAndValue>();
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

/**
 * Lists the reads of the final phase's first stage. Keeps only the last successful attempt at each, because
 * an earlier attempt may have preceded replication.
 */
function listFirstReads(history: readonly Operation[]): Iterable<CompletedCall> {
  const reads = new Map<string, CompletedCall>();
  for (const call of listFinalCalls(history)) {
    const { invocation, completion } = call;
    // The first transaction without reads begins the next stage. A retried read may itself include a write.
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

function withWrite(writers: ReadonlyMap<Identity, Call>, read: CompletedCall & KeyAndValue): ReplicaRead {
  const latest = elementsOf(read.value).at(-1) ?? null;
  const call = writers.get(identityOf([read.key, latest]));
  const write = call?.completion ? { invocation: call.invocation, completion: call.completion } : undefined;
  return { ...read, write };
}
