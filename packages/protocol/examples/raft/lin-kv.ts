/**
 * A linearizable key-value store.
 *
 * Reads go through the log too. A leader cannot answer from its own state: it may have been deposed without
 * knowing, and would miss the writes of its successor (§8).
 */
import { type Json, linKvWorkload, type Node, RpcError } from "@gossip-glomers/protocol";
import type { Replica } from "./replica.ts";

export function serveLinKv(node: Node, replica: Replica): void {
  // Keys and values are compared as JSON text, so the order of an object's fields matters.
  const values = new Map<string, Json>();

  function read({ key }: { key: Json }): { value: Json } {
    const value = values.get(JSON.stringify(key));
    if (value === undefined) throw RpcError.keyDoesNotExist(`key ${JSON.stringify(key)} does not exist`);
    return { value };
  }

  function write({ key, to }: { key: Json; to: Json }): void {
    values.set(JSON.stringify(key), to);
  }

  function compareAndSet({ key, from, to }: { key: Json; from: Json; to: Json }): void {
    const actual = JSON.stringify(read({ key }).value);
    if (actual !== JSON.stringify(from)) {
      throw RpcError.preconditionFailed(`key ${JSON.stringify(key)} holds ${actual}`);
    }
    write({ key, to });
  }

  const submitWrite = replica.replicate("write", write);
  node.serve(linKvWorkload, {
    read: replica.replicate("read", read),
    write: ({ key, value }, context) => submitWrite({ key, to: value }, context),
    cas: replica.replicate("cas", compareAndSet),
  });
}
