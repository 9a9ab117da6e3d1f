/**
 * The client of `lin-kv`, a linearizable store (Herlihy and Wing 1990). Each request takes effect at one
 * instant between its sending and its reply, so reads are never stale.
 */
import type { Json, Node } from "@gossip-glomers/protocol";
import { assertJson } from "./assert-json.ts";
import { compareAndSet, type ReadBarrier } from "./compare-and-set.ts";
import { createReadWriteMethods, type LwwKv } from "./lww-kv.ts";
import {
  CAS_RULES,
  type CasOptions,
  COMPARE_AND_SET_RULES,
  type CompareAndSetOptions,
  type KvOptions,
} from "./options.ts";
import { Store } from "./store.ts";
import { type Change, update } from "./update.ts";

/**
 * A key-value store with an atomic compare-and-set.
 * @category Reading and writing
 */
export interface LinKv<Value extends Json = Json> extends LwwKv<Value> {
  /**
   * Sets `key` to `to` if it holds `from`. With `createIfNotExists`, it also sets a missing key, and success does not
   * tell which of the two happened.
   *
   * @throws {RpcError} `key-does-not-exist` (20), `precondition-failed` (22), or an indefinite error if the
   * outcome is unknown. The option `distinct` makes the latter rare.
   *
   * @example
   * ```ts
   * try {
   *   await linKv<string>(node).cas("lock", "free", node.id);
   * } catch (error) {
   *   if (!isRpcError(error) || error.codeName !== "precondition-failed") throw error;
   *   node.log.info("another node has the lock");
   * }
   * ```
   */
  cas(key: Json, from: Value, to: Value, options?: CompareAndSetOptions): Promise<void>;
  /**
   * Creates `key` with `value` unless it exists, and returns whether this call created it.
   * @throws {RpcError} an indefinite error if the outcome is unknown
   */
  createIfAbsent(key: Json, value: Value, options?: CasOptions): Promise<boolean>;
  /**
   * Atomically applies `change` to the value at `key`, and returns the new value. `change` receives undefined
   * for a missing key, and is called again after each conflict. If it throws, so does `update`.
   *
   * @throws {RpcError} `abort` (14) if time ran out and nothing was changed, or an indefinite error if the
   * outcome is unknown
   *
   * @example
   * ```ts
   * const total = await linKv<number>(node).update("total", (current = 0) => current + 5);
   * ```
   */
  update(key: Json, change: Change<Value>, options?: CasOptions): Promise<Value>;
}

/**
 * Creates a client of `lin-kv`.
 *
 * @example
 * ```ts
 * const store = linKv<string>(node);
 * const isLeader = await store.createIfAbsent("leader", node.id);
 * const leader = await store.read("leader");
 * ```
 * @category Creating a client
 */
export function linKv<Value extends Json = Json>(node: Node, options: KvOptions<Value> = {}): LinKv<Value> {
  const noBarrier: ReadBarrier = async () => {};
  return createAtomicClient(new Store<Value>(node, "lin-kv", options), noBarrier);
}

/** Creates the methods that the clients of lin-kv and seq-kv share. */
export function createAtomicClient<Value extends Json>(
  store: Store<Value>,
  readBarrier: ReadBarrier,
): LinKv<Value> {
  return {
    ...createReadWriteMethods(store),
    cas: (key, from, to, call = {}) =>
      store.run({ name: "cas", rules: COMPARE_AND_SET_RULES }, key, call, async (operation) => {
        // `compareAndSet` would take an undefined `from` as a request to create the key.
        assertJson(`${operation.label}: from`, from);
        const request = {
          key,
          from,
          to,
          distinct: call.distinct ?? false,
          create: Boolean(call.createIfNotExists),
        };
        const result = await compareAndSet(store, operation, request, readBarrier);
        if (result.kind === "conflict") throw result.error;
      }),
    createIfAbsent: (key, value, call = {}) =>
      store.run(
        { name: "createIfAbsent", verb: "create", rules: CAS_RULES },
        key,
        call,
        async (operation) => {
          const request = { key, from: undefined, to: value, distinct: call.distinct ?? false };
          const result = await compareAndSet(store, operation, request, readBarrier);
          return result.kind === "success";
        },
      ),
    update: (key, change, call = {}) =>
      store.run({ name: "update", rules: CAS_RULES }, key, call, (operation) => {
        const request = { key, change, distinct: call.distinct ?? false };
        return update(store, operation, request, readBarrier);
      }),
  };
}
