/**
 * Generates the operations of the workload `kafka` (MAELSTROM.md 10.7): sends, polls, assigns and crashes.
 */

import {
  any,
  eachThread,
  type Generator,
  type OpSpec,
  once,
  phases,
  type Random,
  repeat,
  seconds,
  stagger,
  staggerEndless,
  timeLimit,
  unfold,
} from "@gossip-glomers/simulator/workloads";
import { keyword, type Operation } from "@gossip-glomers/trace";
import { createKeyPool, DEFAULT_KEY_COUNT, drawAccess, type KeyPool } from "../key-pool.ts";
import type { WorkloadOptions } from "../workload-options.ts";
import { findKnownOffsets, getPolledOffsets, type Offsets, updateUnread, withoutReached } from "./offsets.ts";

const DEFAULT_ASSIGN_SHARE = 1 / 64;
/**
 * The probability that an assign also includes every key with unread messages. Without such assigns, clients
 * would never read the oldest keys.
 */
const ASSIGN_UNREAD_PROBABILITY = 1 / 3;
/** The mean time between two crashes of one client. */
const CRASH_INTERVAL_SECONDS = 30;
export const FINAL_PHASE_LIMIT_NS = seconds(10);
const FINAL_POLL_INTERVAL_NS = seconds(0.2);

export type KafkaOptions = Pick<WorkloadOptions, "keyCount" | "maxWritesPerKey" | "assignShare">;

interface GeneratorState {
  readonly pool: KeyPool;
  /** An operation that is waiting, because we chose to emit an `assign` for its key first. */
  readonly postponed: KeyedOp | null;
  /** The highest acknowledged offset of each key. A key is removed once a poll reaches that offset. */
  readonly unread: Offsets;
}

/** An operation and its randomly chosen key. A poll gets a key too, although it reads all assigned keys. */
interface KeyedOp {
  readonly op: OpSpec;
  readonly key: string;
}

const crashes = repeat(() => ({ f: "crash", value: null }));
export const poll: OpSpec = { f: "poll", value: [[keyword("poll")]] };

/** Generates the main phase: sends, polls and assigns, mixed with occasional crashes of clients. */
export function generateMainPhase(options: KafkaOptions, concurrency: number): Generator {
  const initialState: GeneratorState = {
    pool: createKeyPool(options.keyCount ?? DEFAULT_KEY_COUNT),
    postponed: null,
    unread: new Map(),
  };
  const requests = unfold(
    initialState,
    (state, { random }) => generateNext(state, options, random),
    (state, { operation }) => {
      const unread = updateUnread(state.unread, operation);
      return unread === state.unread ? state : { ...state, unread };
    },
  );
  return any(requests, staggerEndless(seconds(CRASH_INTERVAL_SECONDS / concurrency), crashes));
}

function generateNext(
  state: GeneratorState,
  { maxWritesPerKey, assignShare }: KafkaOptions,
  random: Random,
): readonly [OpSpec, GeneratorState] {
  const { next, pool } =
    state.postponed === null
      ? drawSendOrPoll(state.pool, maxWritesPerKey, random)
      : { next: state.postponed, pool: state.pool };
  if (random.float() >= (assignShare ?? DEFAULT_ASSIGN_SHARE))
    return [next.op, { ...state, pool, postponed: null }];

  const unreadKeys = random.float() < ASSIGN_UNREAD_PROBABILITY ? state.unread.keys() : [];
  const assign = { f: "assign", value: [...new Set([next.key, ...unreadKeys])] };
  return [assign, { ...state, pool, postponed: next }];
}

function drawSendOrPoll(
  pool: KeyPool,
  maxWritesPerKey: number,
  random: Random,
): { readonly next: KeyedOp; readonly pool: KeyPool } {
  const drawn = drawAccess(pool, maxWritesPerKey, random);
  const key = String(drawn.access.key);
  const { value } = drawn.access;
  const op = value === null ? poll : { f: "send", value: [[keyword("send"), key, value]] };
  return { next: { op, key }, pool: drawn.pool };
}

/**
 * Generates the final phase. Each thread crashes its client to drop its assignment, assigns all keys from
 * offset 0, and polls until it has read the highest known offset of each key. The checker reports messages
 * that are still missing at the time limit as unseen.
 */
export function generateFinalPhase(history: readonly Operation[], limit = FINAL_PHASE_LIMIT_NS): Generator {
  const targets = findKnownOffsets(history);
  // Keys are numbers, written as strings.
  const keys = [...targets.keys()].sort((a, b) => Number(a) - Number(b));
  const assign = repeat(() => ({ f: "assign", value: keys, seekToBeginning: true }));
  const polls = unfold(
    targets,
    (remaining) => (remaining.size === 0 ? null : [poll, remaining]),
    (remaining, { operation }) => withoutReached(remaining, getPolledOffsets(operation)),
  );
  const readEverything = phases(once(crashes), once(assign), stagger(FINAL_POLL_INTERVAL_NS, polls));
  return timeLimit(limit, eachThread(readEverything));
}
