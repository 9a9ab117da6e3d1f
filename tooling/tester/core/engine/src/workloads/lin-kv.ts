/**
 * The workload `lin-kv` (MAELSTROM.md 10.6): a linearizable key-value store. An operation's value is
 * `[key value]`, or `[key [from to]]` for a cas.
 */
import {
  type CompletedCall,
  findClient,
  isAnswered,
  listFinalCalls,
  readErrorName,
} from "@gossip-glomers/checkers";
import { type Json, linKvWorkload } from "@gossip-glomers/protocol";
import {
  type FinalStage,
  type Generator,
  type GeneratorOptions,
  independentKeys,
  milliseconds,
  mix,
  type OpSpec,
  processLimit,
  repeat,
  reserve,
  unfold,
  type Workload,
} from "@gossip-glomers/simulator/workloads";
import { type Datum, type ExactRecord, isVector, type Operation } from "@gossip-glomers/trace";
import {
  type Ask,
  createStage,
  type FinalOptions,
  type FinalPhase,
  findUnusedKey,
  mapNodes,
} from "./final-phase.ts";
import type { WorkloadOptions } from "./workload-options.ts";

/** Limits the concurrency per key, because the cost of checking a key grows exponentially with it. */
const MAX_PROCESSES_PER_KEY = 20;
/** Values are 0 … 4, few enough for a cas to succeed now and then. */
const VALUE_COUNT = 5;
/**
 * The fraction of operations that are reads under `--own-keys`. We keep it low, because a node that serves a
 * read may take over the key from the writer's node.
 */
const OWN_KEYS_READ_SHARE = 0.2;

export function createLinKvWorkload({
  latencyMs,
  ownKeys,
}: Pick<WorkloadOptions, "latencyMs" | "ownKeys">): Workload {
  return {
    name: "lin-kv",
    reusableClients: true,
    errors: { kind: "standard", idempotent: new Set(["read"]) },
    callTimeout: milliseconds(Math.max(10 * latencyMs, 1000)),
    client: (connection) => ({
      async invoke({ f, value }) {
        const [key, argument] = asPair(value);
        switch (f) {
          case "read": {
            const { reply } = await connection.call(linKvWorkload.read, { key });
            return { type: "ok", value: [key, reply.value] };
          }
          case "write":
            await connection.call(linKvWorkload.write, { key, value: argument });
            return { type: "ok" };
          default: {
            const [from, to] = asPair(argument);
            await connection.call(linKvWorkload.cas, { key, from, to });
            return { type: "ok" };
          }
        }
      },
    }),
    generator: ownKeys === true ? generateOwnKeys : generatePerKey,
  };
}

/**
 * Whether a correct store could return this error. A correct store rejects most cas operations, or even all
 * of them in an unlucky run. It never rejects a write.
 */
export function isLinKvRefusal(completion: Operation): boolean {
  const error = readErrorName(completion);
  if (completion.f === "cas" && error === "precondition-failed") return true;
  return completion.f !== "write" && error === "key-does-not-exist";
}

/**
 * Each node writes a new key, which needs a working quorum. Then each node reads every key. A node may be a
 * shard that refuses foreign keys, so it is offered another key after each refused write.
 */
export const linKvFinalPhase: FinalPhase = {
  allowsSingleLeader: true,
  expectedErrors: { cas: ["key-does-not-exist", "precondition-failed"] },
  isRegularFailure: (completion) =>
    completion.f === "read" && readErrorName(completion) === "key-does-not-exist",
  mayRefuse: isReadOfForeignKey,
  listStages: (options) => [
    createStage(linKvFinalPhase, options, (history) => {
      const firstKey = findUnusedKey(listKeys(history));
      return mapNodes(options, (client): readonly Ask[] => [
        (attempts) => ({ f: "write", value: [firstKey + client + attempts.length, 1] }),
      ]);
    }),
    ...(options.hasShortEnding === true && options.ownKeys === true ? [readEachKeyOnce(options)] : []),
    createStage(linKvFinalPhase, options, (history) => {
      const reads = listUnreadKeys(history).map(createRead);
      return mapNodes(options, () => reads);
    }),
  ],
};

/** Whether another node serves the key in the final phase, and this node has accepted no write to it there. */
function isReadOfForeignKey(
  { invocation }: CompletedCall,
  finalCalls: readonly CompletedCall[],
  concurrency: number,
): boolean {
  const served = finalCalls
    .filter((call) => readKey(call.invocation) === readKey(invocation))
    .map(({ completion }) => completion)
    .filter((completion) => isAnswered(completion, linKvFinalPhase));
  const isOwn = (op: Operation) => findClient(op, concurrency) === findClient(invocation, concurrency);
  return invocation.f === "read" && served.some(({ f }) => f === "read") && !served.some(isOwn);
}

/**
 * Divides the keys among the nodes, because `--own-keys` uses so many. Omits keys with an indeterminate update,
 * about which the nodes are most likely to disagree. The next stage reads those on every node, along with the
 * keys of any node that refused to answer.
 */
function readEachKeyOnce(options: FinalOptions): FinalStage {
  const nodeCount = options.nodes.length;
  return createStage(linKvFinalPhase, options, (history) => {
    const uncertainKeys = new Set(history.filter(({ type }) => type === "info").map(readKey));
    const reads = listKeys(history)
      .filter((key) => !uncertainKeys.has(key))
      .map(createRead);
    return mapNodes(options, (client) => reads.filter((_, index) => index % nodeCount === client));
  });
}

/** Lists the keys for which no final read has been answered. */
function listUnreadKeys(history: readonly Operation[]): readonly Datum[] {
  const reads = listFinalCalls(history).filter(
    ({ completion }) => completion.f === "read" && isAnswered(completion, linKvFinalPhase),
  );
  const answeredKeys = new Set(reads.map(({ invocation }) => readKey(invocation)));
  return listKeys(history).filter((key) => !answeredKeys.has(key));
}

function createRead(key: Datum): OpSpec {
  return { f: "read", value: [key, null] };
}

/**
 * Returns a cas that must succeed. It uses a key written in the final phase, because such a key never changes
 * again.
 */
export function createMatchingCas(history: readonly Operation[]): ExactRecord | null {
  const write = history.findLast(({ type, f, final }) => type === "ok" && f === "write" && final === true);
  if (write === undefined) return null;
  const [key, value] = asPair(write.value);
  return { key, from: value, to: value };
}

/** Omits the keys that only a refused write of the final phase has used. */
function listKeys(history: readonly Operation[]): readonly Datum[] {
  const uses = history.filter(({ type, final }) =>
    final === true ? type === "ok" || type === "info" : type === "invoke",
  );
  return [...new Set(uses.map(readKey))];
}

function readKey({ value }: Operation): Datum {
  return isVector(value) ? (value[0] ?? null) : null;
}

/**
 * Splits the threads into groups of 2n, each with its own key. n threads read, and n write and cas.
 *
 * In Maelstrom, only threads 0 … n − 1 of the whole test read, so only the first group has readers. The other
 * groups' keys are never read, and some bugs go unnoticed (MAELSTROM.md 10.6). We copy this flaw, so that
 * both tools run the same test.
 *
 * @throws {RangeError} if the threads cannot be divided into groups
 */
function generatePerKey({ nodes, concurrency }: GeneratorOptions): Generator {
  const groupSize = 2 * nodes.length;
  if (concurrency % groupSize !== 0) {
    throw new RangeError(
      `lin-kv: With ${concurrency} worker threads, ${nodes.length} nodes cannot run keys with ${groupSize} threads ` +
        "each. Use --concurrency 2n, or a multiple of it such as 4n",
    );
  }
  // With more than 10 nodes, a group has more threads than the limit allows, and would get no operations. So
  // raise the limit to the group size.
  const processes = Math.max(MAX_PROCESSES_PER_KEY, groupSize);
  return independentKeys(concurrency / groupSize, groupSize, (key) =>
    processLimit(processes, reserve(nodes.length, generateReads(key), generateUpdates(key))),
  );
}

function generateReads(key: number): Generator {
  return repeat(() => createRead(key));
}

/** Generates twice as many cas operations as writes. */
function generateUpdates(key: number): Generator {
  const cas = repeat(({ random }) => {
    const from = random.integer(VALUE_COUNT);
    return { f: "cas", value: [key, [from, random.integer(VALUE_COUNT)]] };
  });
  const write = repeat(({ random }) => ({ f: "write", value: [key, random.integer(VALUE_COUNT)] }));
  return mix(write, cas, cas);
}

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

/**
 * Each thread updates a key of its own, and reads any thread's key. Without contention, a store stays on its fast
 * path, such as a Paxos that skips the prepare phase. No value is written twice, so a stale read cannot pass by luck.
 *
 * An indeterminate update may have reached only some replicas, and we want to expose that disagreement. An
 * early read would make the store repair the replicas, so random reads skip a key whose update is in flight
 * or indeterminate. Once a later update succeeds, another thread reads the key. The owner then switches to a
 * new key, because further updates would overwrite the disagreement. Thread t owns the keys t, t +
 * concurrency, and so on.
 */
function generateOwnKeys({ concurrency }: GeneratorOptions): Generator {
  return unfold<OwnKeysState>(
    {
      unusedValue: 0,
      values: new Map(),
      uncertainKeys: [],
      busyKeys: [],
      keysToVerify: [],
      keysByThread: new Map(),
    },
    (state, { random }, thread) => {
      const getKey = (owner: Json): Json => state.keysByThread.get(owner) ?? owner;
      const keyToVerify = state.keysToVerify.find((key) => Number(key) % concurrency !== thread);
      if (keyToVerify !== undefined) {
        const keysToVerify = state.keysToVerify.filter((key) => key !== keyToVerify);
        return [
          { f: "read", value: [keyToVerify, null] },
          { ...state, keysToVerify },
        ];
      }
      const keyToRead = getKey(random.integer(concurrency));
      const isSettled = !state.busyKeys.includes(keyToRead) && !state.uncertainKeys.includes(keyToRead);
      if (isSettled && random.float() < OWN_KEYS_READ_SHARE)
        return [{ f: "read", value: [keyToRead, null] }, state];
      const ownKey = getKey(thread);
      const from = state.values.get(ownKey);
      const to = state.unusedValue;
      const next = { ...state, unusedValue: to + 1 };
      // As in Maelstrom's mix, a third of the updates are writes.
      if (from === undefined || random.integer(3) === 0) return [{ f: "write", value: [ownKey, to] }, next];
      return [{ f: "cas", value: [ownKey, [from, to]] }, next];
    },
    (state, { operation }) => observeUpdate(state, operation, concurrency),
  );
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

function asPair(value: Datum): readonly [Json, Json] {
  const [first, second] = isVector(value) ? value : [];
  if (!isJson(first) || !isJson(second))
    throw new TypeError("lin-kv: the value is not a pair; this is a bug");
  return [first, second];
}

/** Accepts the subset of JSON that the generators in this file produce. */
function isJson(datum: Datum | undefined): datum is number | null | readonly number[] {
  return datum === null || typeof datum === "number" || (isVector(datum) && datum.every(isJson));
}
