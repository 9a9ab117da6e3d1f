/**
 * The `lin-kv` strategy: each log is a sequence of write-once slots in Maelstrom's linearizable store.
 *
 * Each offset of a log is a key of its own in lin-kv. A send claims the next offset by creating that key with
 * a compare-and-set, and tries the following one if another send was first. Nodes hold only caches, so a
 * crash loses nothing.
 *
 * Invariant: a node tries an offset only when it knows that the previous one is taken. A log therefore has no
 * gaps, and ends at the first missing key.
 *
 * A poll that read one slot per round trip could never catch up with several nodes that each fill one. So it
 * reads a window of slots at once, which doubles until it reaches past the end, like read-ahead in a file
 * system.
 */
import { Deadline, type LinKv, linKv } from "@gossip-glomers/kv-client";
import { isRpcError, type Json, type KafkaEntry, type Node } from "@gossip-glomers/protocol";
import type { Logs } from "./logs.ts";
import type { KafkaOptions } from "./options.ts";

/** The ID is unique to one send. If the reply to its compare-and-set is lost, a read shows whether it won. */
type Slot = readonly [msg: Json, sendId: string];

/** Consecutive entries of a log. */
interface Window {
  readonly entries: readonly KafkaEntry[];
  /** False if the entries end early: at the end of the log, or at a slot that could not be read in time. */
  readonly isComplete: boolean;
}

/** A poll stops reading after this long. A short page in time is better than a full one too late. */
const POLL_TIME_LIMIT_MS = 1_000;

/** After a poll has reached the end of a log, other polls assume for this long that it has not grown. */
const END_CACHE_TTL_MS = 20;

export class LinKvLogs implements Logs {
  readonly #node: Node;
  readonly #slots: LinKv<Slot>;
  readonly #committedOffsets: LinKv<number>;
  readonly #pollLimit: number;
  /** Keeps send IDs unique across restarts, when `#sendCount` starts again. */
  readonly #incarnation: number;
  #sendCount = 0;
  /** Slots by their key in lin-kv. They are immutable, so the cache is never stale. */
  readonly #slotCache = new Map<string, Slot>();
  /** A lower bound on each log's length. Other nodes may have appended since. */
  readonly #knownLengths = new Map<string, number>();
  /** The keys whose end a send has searched for. A known length from a poll may be far below the end. */
  readonly #searchedKeys = new Set<string>();
  /** How many slots beyond each log's known length a poll reads at once. */
  readonly #readAheads = new Map<string, number>();
  /** When a poll last reached the end of each log. */
  readonly #endSeenAt = new Map<string, number>();

  constructor(node: Node, { pollLimit }: KafkaOptions) {
    this.#node = node;
    this.#slots = linKv<Slot>(node);
    this.#committedOffsets = linKv<number>(node);
    this.#pollLimit = pollLimit;
    this.#incarnation = node.runtime.random();
  }

  async send(key: string, msg: Json): Promise<number> {
    const deadline = new Deadline(this.#node.runtime);
    this.#sendCount += 1;
    const slot: Slot = [msg, `${this.#node.id}/${this.#incarnation}/${this.#sendCount}`];
    if (!this.#searchedKeys.has(key)) {
      await this.#findEnd(key, deadline);
      this.#searchedKeys.add(key);
    }
    for (;;) {
      const offset = this.#getKnownLength(key);
      const hasWon = await this.#claimSlot(key, offset, slot, deadline);
      this.#markTaken(key, offset);
      if (hasWon) {
        this.#slotCache.set(formatSlotKey(key, offset), slot);
        return offset;
      }
    }
  }

  async poll(key: string, fromOffset: number): Promise<readonly KafkaEntry[]> {
    const { runtime } = this.#node;
    const deadline = new Deadline(runtime);
    const stopAt = runtime.now() + POLL_TIME_LIMIT_MS;
    const page: KafkaEntry[] = [];
    while (page.length < this.#pollLimit && runtime.now() <= stopAt) {
      const start = Math.max(0, fromOffset) + page.length;
      if (this.#isPastCachedEnd(key, start, runtime.now())) break;
      const { entries, isComplete } = await this.#readWindow(
        key,
        start,
        this.#pollLimit - page.length,
        deadline,
      );
      page.push(...entries);
      if (!isComplete) break;
    }
    return page;
  }

  async commitOffset(key: string, offset: number): Promise<void> {
    // Two commits can write the same offset, but both conditions of `distinct` hold. The value only rises, so
    // it never returns to an earlier one (no ABA). And a commit that finds its offset stored has succeeded,
    // no matter whose write that was.
    const raise = (current: number | undefined): number => Math.max(current ?? -1, offset);
    const options = { distinct: true, ...new Deadline(this.#node.runtime).asOption() };
    await this.#committedOffsets.update(formatCommittedKey(key), raise, options);
  }

  readCommittedOffset(key: string): Promise<number | undefined> {
    const options = new Deadline(this.#node.runtime).asOption();
    return this.#committedOffsets.readOr(formatCommittedKey(key), undefined, options);
  }

  /** Reads the slots from `start` on that are known to be taken, and the read-ahead, all in parallel. */
  async #readWindow(key: string, start: number, maxSize: number, deadline: Deadline): Promise<Window> {
    const startedAt = this.#node.runtime.now();
    const readAhead = this.#readAheads.get(key) ?? 1;
    const knownCount = Math.max(0, this.#getKnownLength(key) - start);
    const size = Math.min(knownCount + readAhead, maxSize);
    const reads = Array.from({ length: size }, (_, index) => this.#readSlot(key, start + index, deadline));

    const entries: KafkaEntry[] = [];
    for (const read of await Promise.allSettled(reads)) {
      if (read.status === "rejected") {
        if (!isRpcError(read.reason)) throw read.reason;
        // A page may end early. The slots that were read after this one are cached for the next poll.
        return { entries, isComplete: false };
      }
      if (read.value === null) {
        this.#endSeenAt.set(key, startedAt);
        this.#readAheads.set(key, Math.ceil(readAhead / 2));
        return { entries, isComplete: false };
      }
      const [msg] = read.value;
      entries.push([start + entries.length, msg]);
    }
    const hasUsedReadAhead = size === knownCount + readAhead;
    if (hasUsedReadAhead) this.#readAheads.set(key, 2 * readAhead);
    return { entries, isComplete: true };
  }

  /** Resolves to true if the offset now holds `slot`, and to false if another send has taken it. */
  async #claimSlot(key: string, offset: number, slot: Slot, deadline: Deadline): Promise<boolean> {
    try {
      // `distinct` lets the client retry: a slot is written once, and no other send has our ID.
      const options = { distinct: true, ...deadline.asOption() };
      return await this.#slots.createIfAbsent(formatSlotKey(key, offset), slot, options);
    } catch (error) {
      if (!isRpcError(error) || error.definite) throw error;
      // If kv-client finds another value after a timeout, it must assume that ours may have been overwritten.
      // Slots are never overwritten, so the stored ID decides.
      const stored = await this.#readSlot(key, offset, deadline).catch(() => null);
      if (stored === null) throw error;
      const [, storedSendId] = stored;
      const [, sendId] = slot;
      return storedSendId === sendId;
    }
  }

  /** Finds the end of a log by galloping, so that a restarted node need not try every offset from zero. */
  async #findEnd(key: string, deadline: Deadline): Promise<void> {
    let stride = 1;
    for (;;) {
      // Reading a slot that is taken raises the known length, so each probe starts from the last hit.
      const slot = await this.#readSlot(key, this.#getKnownLength(key) + stride - 1, deadline);
      const isEnd = slot === null && stride === 1;
      if (isEnd) return;
      // Double the stride after a hit. After overshooting, start again with single steps.
      stride = slot === null ? 1 : stride * 2;
    }
  }

  /** Resolves to null if the offset is not taken. */
  async #readSlot(key: string, offset: number, deadline: Deadline): Promise<Slot | null> {
    const slotKey = formatSlotKey(key, offset);
    const cached = this.#slotCache.get(slotKey);
    const slot = cached ?? (await this.#slots.readOr(slotKey, null, deadline.asOption()));
    if (slot === null) return null;
    this.#slotCache.set(slotKey, slot);
    this.#markTaken(key, offset);
    return slot;
  }

  #isPastCachedEnd(key: string, offset: number, now: number): boolean {
    const endSeenAt = this.#endSeenAt.get(key);
    const isFresh = endSeenAt !== undefined && now - endSeenAt < END_CACHE_TTL_MS;
    return isFresh && offset >= this.#getKnownLength(key);
  }

  #getKnownLength(key: string): number {
    return this.#knownLengths.get(key) ?? 0;
  }

  /** Logs have no gaps, so one taken offset shows that all lower ones are taken too. */
  #markTaken(key: string, offset: number): void {
    this.#knownLengths.set(key, Math.max(this.#getKnownLength(key), offset + 1));
  }
}

/** The offset comes first. It contains no slash, so two logs never share a slot, whatever their keys are. */
function formatSlotKey(key: string, offset: number): string {
  return `kafka/log/${offset}/${key}`;
}

function formatCommittedKey(key: string): string {
  return `kafka/committed/${key}`;
}
