/**
 * Finds lost writes in txn-rw-register: a final read returns an old value that an acknowledged write should
 * have replaced.
 *
 * A weak consistency model lets either of two concurrent writes win, and writes on different nodes are
 * concurrent until they replicate. So we require a write to replace a value only if the writing node had
 * already acknowledged or returned that value. There are two cases:
 *
 * - The write belongs to the main phase. We check only the writing node's reads, because a retry may deliver
 *   the old value to another node after the write.
 * - The write belongs to the final phase. The cluster is idle by then, so we check the reads of every node.
 */
import {
  type Datum,
  followCalls,
  lazily,
  listFaults,
  type Nanoseconds,
  type Operation,
  runOfHistory,
} from "@gossip-glomers/trace";
import { type Identity, identityOf, isSameDatum } from "../datum/identity.ts";
import type { CompletedCall } from "../run/completed-call.ts";
import { type Cluster, findClient, type LostWrite, listFinalCalls } from "./final-phase.ts";
import { type KeyAndValue, listSteps } from "./transaction-steps.ts";

/**
 * We treat two writes as concurrent if they are closer together than this. Virtual time may stand still
 * between two requests, so even a node with a nanosecond clock can give both the same timestamp. The limit is
 * far below 1 ms, because a millisecond clock also has such ties in real time, and they are bugs.
 */
const MIN_WRITE_DISTANCE_NS: Nanoseconds = 1000;

export interface Write extends KeyAndValue {
  readonly call: CompletedCall;
}

/** Checks the reads of the final phase against the writes of the main phase. */
export class MainWrites {
  readonly #history: readonly Operation[];
  readonly #cluster: Cluster;
  readonly #getWritesByKey = lazily(() => indexMainWrites(this.#history));
  readonly #getClockFaults = lazily(() =>
    listFaults(runOfHistory(this.#history)).filter(({ kind }) => kind === "clock"),
  );

  constructor(history: readonly Operation[], cluster: Cluster) {
    this.#history = history;
    this.#cluster = cluster;
  }

  findLastAcknowledged(key: Datum): CompletedCall | undefined {
    return this.#listWrites(key).findLast(isAcknowledged)?.call;
  }

  /**
   * Checks whether the reading node acknowledged both the returned value and a newer write to the same key.
   */
  findLostOwnWrite(reader: CompletedCall, read: KeyAndValue): LostWrite | undefined {
    const node = this.#findNode(reader);
    const isAcknowledgedByReader = (write: Write): boolean =>
      isAcknowledged(write) && this.#findNode(write.call) === node;
    const sources = this.#listSources(read);
    const older = sources.at(-1);
    if (older === undefined || !sources.every(isAcknowledgedByReader)) return undefined;
    const lost = this.#listWrites(read.key).findLast(
      (write) => isAcknowledgedByReader(write) && this.#isCertainlyNewer(write, older),
    );
    return lost === undefined ? undefined : toLostWrite(lost, older, older.call);
  }

  /**
   * Checks whether a read returned a value that `overwrite`, a write of the final phase, should have
   * replaced.
   */
  findLostOverwrite(read: KeyAndValue, overwrite: Write): LostWrite | undefined {
    const older = this.#listSources(read).at(-1);
    if (older === undefined || !this.#isCertainlyNewer(overwrite, older)) return undefined;
    const earlierReads = listFinalCalls(this.#history).filter(
      ({ completion }) =>
        completion.type === "ok" &&
        completion.index < overwrite.call.invocation.index &&
        listSteps(completion, "read").some((step) => isSameStep(step, read)),
    );
    // If no read returned the value before the overwrite, it may have arrived afterwards, in a late retry.
    if (earlierReads.length === 0) return undefined;
    const writer = this.#findNode(overwrite.call);
    const calls = isAcknowledged(older) ? [older.call, ...earlierReads] : earlierReads;
    const earlier = calls.find((call) => this.#findNode(call) === writer);
    return earlier === undefined ? undefined : toLostWrite(overwrite, older, earlier);
  }

  /**
   * Whether the first write certainly comes after the second. Returns false if a clock fault overlaps the
   * period between them, because a last-write-wins store may then prefer the older write.
   */
  #isCertainlyNewer({ call: newer }: Write, { call: older }: Write): boolean {
    if (newer.invocation.time - older.completion.time < MIN_WRITE_DISTANCE_NS) return false;
    return !this.#getClockFaults().some(
      ({ from, to }) => from <= newer.completion.time && older.invocation.time <= to,
    );
  }

  /**
   * Lists the writes of the value that a read returned. There may be several, because a script can repeat a
   * value.
   */
  #listSources(read: KeyAndValue): readonly Write[] {
    return this.#listWrites(read.key).filter(({ value }) => isSameDatum(value, read.value));
  }

  #listWrites(key: Datum): readonly Write[] {
    return this.#getWritesByKey().get(identityOf(key)) ?? [];
  }

  #findNode({ invocation }: CompletedCall): number {
    return findClient(invocation, this.#cluster.concurrency) % this.#cluster.nodeCount;
  }
}

/** Lists each key's writes in the order of their completions. Omits the writes that definitely failed. */
function indexMainWrites(history: readonly Operation[]): ReadonlyMap<Identity, readonly Write[]> {
  const writesByKey = new Map<Identity, Write[]>();
  followCalls(
    history,
    (invocation) => invocation,
    (completion, invocation) => {
      if (completion.type === "fail" || invocation === undefined || invocation.final === true) return;
      const call = { invocation, completion };
      for (const { key, value } of listSteps(invocation, "write"))
        writesByKey.getOrInsertComputed(identityOf(key), () => []).push({ key, value, call });
    },
  );
  return writesByKey;
}

function isAcknowledged({ call }: Write): boolean {
  return call.completion.type === "ok";
}

function isSameStep(a: KeyAndValue, b: KeyAndValue): boolean {
  return isSameDatum(a.key, b.key) && isSameDatum(a.value, b.value);
}

function toLostWrite({ key, value, call }: Write, older: Write, earlier: CompletedCall): LostWrite {
  return { kind: "lost-write", key, write: call, value, olderValue: older.value, earlier };
}
