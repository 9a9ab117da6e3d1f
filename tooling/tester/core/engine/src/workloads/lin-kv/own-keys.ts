import type { Json } from "@gossip-glomers/protocol";
import {
  type Generator,
  type GeneratorOptions,
  type OpSpec,
  type Random,
  unfold,
} from "@gossip-glomers/simulator/workloads";
import type { Operation } from "@gossip-glomers/trace";

import { asPair, createRead } from "./values.ts";

/**
 * The fraction of operations that are reads under `--own-keys`. We keep it low, because a node that serves a
 * read may take over the key from the writer's node.
 */
const OWN_KEYS_READ_SHARE = 0.2;

interface OwnKeysState {
  readonly unusedValue: number;
  /** The value of each key's latest acknowledged update. */
  readonly values: ReadonlyMap<Json, Json>;
  /** The keys that have had an indeterminate update since their latest acknowledged update. */
  readonly uncertainKeys: readonly Json[];
  /** The keys with an update in flight. */
  readonly busyKeys: readonly Json[];
  /**
   * The keys that are waiting for a read by a thread other than their owner. A key moves here from
   * `uncertainKeys` when an update succeeds.
   */
  readonly keysToVerify: readonly Json[];
  /** Each thread's current key. A thread has no entry while it uses its first key. */
  readonly keysByThread: ReadonlyMap<Json, number>;
}

const INITIAL_STATE: OwnKeysState = {
  unusedValue: 0,
  values: new Map(),
  uncertainKeys: [],
  busyKeys: [],
  keysToVerify: [],
  keysByThread: new Map(),
};

export function generateOwnKeys({ concurrency }: GeneratorOptions): Generator {
  return unfold(
    INITIAL_STATE,
    (state, { random }, thread) => chooseOperation(state, random, thread, concurrency),
    (state, { operation }) => observeUpdate(state, operation, concurrency),
  );
}

function chooseOperation(
  state: OwnKeysState,
  random: Random,
  thread: number | "nemesis",
  concurrency: number,
): readonly [OpSpec, OwnKeysState] {
  const keyToVerify = state.keysToVerify.find((key) => Number(key) % concurrency !== thread);
  if (keyToVerify !== undefined) {
    const keysToVerify = state.keysToVerify.filter((key) => key !== keyToVerify);
    return [createRead(keyToVerify), { ...state, keysToVerify }];
  }

  const getKey = (owner: Json): Json => state.keysByThread.get(owner) ?? owner;
  const keyToRead = getKey(random.integer(concurrency));
  const isSettled = !state.busyKeys.includes(keyToRead) && !state.uncertainKeys.includes(keyToRead);
  if (isSettled && random.float() < OWN_KEYS_READ_SHARE) return [createRead(keyToRead), state];

  const ownKey = getKey(thread);
  const from = state.values.get(ownKey);
  const to = state.unusedValue;
  const next = { ...state, unusedValue: to + 1 };
  // As in Maelstrom's mix, a third of the updates are writes.
  if (from === undefined || random.integer(3) === 0) return [{ f: "write", value: [ownKey, to] }, next];
  return [{ f: "cas", value: [ownKey, [from, to]] }, next];
}

function observeUpdate(
  state: OwnKeysState,
  { type, f, value }: Operation,
  concurrency: number,
): OwnKeysState {
  if (f !== "write" && f !== "cas") return state;
  const [key, argument] = asPair(value);
  if (type === "invoke") return { ...state, busyKeys: [...state.busyKeys, key] };
  const busyKeys = state.busyKeys.filter((other) => other !== key);
  const wasUncertain = state.uncertainKeys.includes(key);
  if (type === "info" && !wasUncertain)
    return { ...state, busyKeys, uncertainKeys: [...state.uncertainKeys, key] };
  if (type !== "ok") return { ...state, busyKeys };
  const values = new Map(state.values);
  if (!wasUncertain)
    return { ...state, busyKeys, values: values.set(key, f === "cas" ? asPair(argument)[1] : argument) };
  // An update has succeeded after an indeterminate one. Queue the key for a read, and give its owner a new
  // key.
  values.delete(key);
  return {
    unusedValue: state.unusedValue,
    values,
    busyKeys,
    uncertainKeys: state.uncertainKeys.filter((other) => other !== key),
    keysToVerify: [...state.keysToVerify, key],
    keysByThread: new Map(state.keysByThread).set(Number(key) % concurrency, Number(key) + concurrency),
  };
}
