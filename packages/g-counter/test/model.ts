/**
 * The README's guarantees, as checks of a history.
 *
 * Each add has its own power of three as its delta. The digits of a sum in base 3 then show how often each add
 * has counted: never, once or twice.
 */
import assert from "node:assert/strict";
import { RpcError } from "@gossip-glomers/protocol";
import type { Request } from "./scenario.ts";

const BASE = 3;

/** With more adds, the sum of their deltas could exceed `Number.MAX_SAFE_INTEGER`. */
const MAX_ADDS = 33;

const TIME_LIMIT_MS = 4_500;
const MALFORMED_REQUEST = 12;

/** A client's request. All times are virtual. */
export interface Operation {
  readonly kind: Request["kind"];
  readonly nodeId: string;
  /** The delta of a valid add, and otherwise 0. */
  readonly delta: number;
  readonly startedAt: number;
  /** Whether no fault has disturbed the node's link to seq-kv. Partitions among the nodes do not count. */
  isUndisturbed: boolean;
  /** Whether the node was restarted before it replied. */
  isInterrupted: boolean;
  reply?: Reply;
}

interface Reply {
  readonly at: number;
  /** How many operations had started before this reply. It orders events that have the same time. */
  readonly startedCount: number;
  readonly error: number | undefined;
  readonly value: number;
}

/** Returns the next add's delta: the next power of three, or 0 after `MAX_ADDS` adds. */
export function chooseDelta(history: readonly Operation[]): number {
  const addCount = history.filter(({ delta }) => delta > 0).length;
  return addCount < MAX_ADDS ? BASE ** addCount : 0;
}

export function checkHistory(history: readonly Operation[], maxStaleMs: number): void {
  for (const op of history) checkAvailability(op);
  const adds = history.filter(({ delta }) => delta > 0);
  const reads = history.filter((op) => op.kind === "read" && hasSucceeded(op));

  for (const read of reads) {
    const index = history.indexOf(read);
    function isDue({ nodeId, reply }: Operation): boolean {
      if (reply === undefined) return false;
      if (nodeId === read.nodeId || maxStaleMs === 0) return reply.startedCount <= index;
      return reply.at + maxStaleMs < read.startedAt;
    }

    let sum = 0;
    for (const add of adds) {
      const count = countIn(read, add);
      sum += count * add.delta;
      ensure(count <= 1, "an add counts at most once", add, read);
      if (count === 1) {
        ensure(add.startedAt <= getEnd(read) && !wasRefused(add), "only a requested add counts", add, read);
        continue;
      }
      ensure(
        !(hasSucceeded(add) && isDue(add)),
        "a read has its node's adds, and all older than maxStale",
        add,
        read,
      );
      // Once a read has included an add, the add must stay visible, even if it got no reply.
      const earlierRead = reads.find((other) => isDue(other) && countIn(other, add) > 0);
      ensure(
        earlierRead === undefined,
        "the counter goes down only across nodes, within maxStale",
        earlierRead,
        read,
      );
    }
    ensure(sum === read.reply?.value, "a read is a sum of adds", read);
  }
}

function checkAvailability(op: Operation): void {
  if (op.isInterrupted) return;
  ensure(getEnd(op) <= op.startedAt + TIME_LIMIT_MS, "a request is answered within 4.5 s", op);
  if (op.kind === "invalid add")
    ensure(op.reply?.error === MALFORMED_REQUEST, "an invalid delta is refused", op);
  else ensure(hasSucceeded(op) || !op.isUndisturbed, "a request succeeds if seq-kv is reachable", op);
}

function countIn(read: Operation, add: Operation): number {
  return Number((BigInt(read.reply?.value ?? 0) / BigInt(add.delta)) % BigInt(BASE));
}

function getEnd({ reply }: Operation): number {
  return reply?.at ?? Number.POSITIVE_INFINITY;
}

function hasSucceeded({ reply }: Operation): boolean {
  return reply !== undefined && reply.error === undefined;
}

/** An add that timed out may count at any later time, but one with a definite error never does. */
function wasRefused({ reply }: Operation): boolean {
  return reply?.error !== undefined && new RpcError(reply.error).definite;
}

function ensure(holds: boolean, guarantee: string, ...witnesses: readonly (Operation | undefined)[]): void {
  if (holds) return;
  assert.fail([`Violated: ${guarantee}`, ...witnesses.map((op) => JSON.stringify(op))].join("\n"));
}
