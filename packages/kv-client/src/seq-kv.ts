/**
 * The client of `seq-kv`, a sequentially consistent store (Lamport 1979).
 *
 * Maelstrom's implementation behaves as follows:
 *
 * - It serves a request from any state that is at least as new as the last one that the client has observed.
 *   So a read can stay stale forever.
 * - A request that would not change that state is answered from it. So a compare-and-set may fail on a stale
 *   value, and rewriting an existing value does not make later reads any fresher.
 * - A request that would change that state is executed on the latest state instead, which the client has
 *   then observed. So reads are never older than the client's own last change.
 * - It keeps only 32 states, and serves a newer one in place of a state that it has dropped. So two reads may
 *   go back in time, though not beyond the client's own last change.
 *
 * `sync` is therefore a read barrier made of a write: a new random number changes every state.
 */
import { type Json, kv, type Node } from "@gossip-glomers/protocol";
import type { ReadBarrier } from "./compare-and-set.ts";
import { createAtomicClient, type LinKv } from "./lin-kv.ts";
import { CALL_RULES, type CallOptions, type KvOptions } from "./options.ts";
import { Store } from "./store.ts";

/**
 * Like `LinKv`, except that `read` and `readOr` may be stale, and `cas` may fail on a stale value. A `cas`,
 * `createIfAbsent` or `update` that changes a value always acts on the latest state. One that leaves the
 * value as it is amounts to a read, and may succeed on a stale state.
 * @category Reading and writing
 */
export interface SeqKv<Value extends Json = Json> extends LinKv<Value> {
  /**
   * Ensures that this node's later reads reflect every write that completed before this call. It costs one
   * write, to the key `sync/<node ID>`.
   *
   * @throws {RpcError} a timeout at the deadline
   */
  sync(options?: CallOptions): Promise<void>;
}

/**
 * Creates a client of `seq-kv`.
 *
 * @example
 * ```ts
 * const store = seqKv<number>(node);
 * // Without `sync`, the read may miss other nodes' writes forever.
 * await store.sync();
 * const total = await store.readOr("total", 0);
 * ```
 * @category Creating a client
 */
export function seqKv<Value extends Json = Json>(node: Node, options: KvOptions<Value> = {}): SeqKv<Value> {
  const store = new Store<Value>(node, "seq-kv", options);
  const syncKey = (): string => `sync/${node.id}`;
  const readBarrier: ReadBarrier = async (operation) => {
    // Retries can reuse the random number. If the number is already stored, an earlier attempt has acted as
    // the barrier. An attempt that arrives late is harmless, because nobody reads this key.
    const request = { key: syncKey(), value: node.runtime.random() };
    await operation.retryAcceptingLateReplies((rpcOptions) =>
      node.rpc(store.name, kv.write, request, rpcOptions),
    );
  };
  return {
    ...createAtomicClient(store, readBarrier),
    sync: async (call = {}) => store.run({ name: "sync", rules: CALL_RULES }, syncKey(), call, readBarrier),
  };
}
