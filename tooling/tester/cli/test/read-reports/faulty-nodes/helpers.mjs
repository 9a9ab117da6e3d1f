/** Helpers for the faulty nodes of all workloads. Nothing here is meant to have a bug. */
import { forwardError, message, RpcError } from "@gossip-glomers/protocol";

// Maelstrom's error codes.
export const TIMEOUT = 0;
export const TEMPORARILY_UNAVAILABLE = 11;
export const KEY_DOES_NOT_EXIST = 20;
export const PRECONDITION_FAILED = 22;
export const TXN_CONFLICT = 30;

// Requests to the key-value services, without validation.
export const READ = message("read");
export const WRITE = message("write");
export const CAS = message("cas");

/** An RPC timeout that is longer than any run. */
export const LONG_TIMEOUT_MS = 60_000;

export function ignore() {}

/** Waits in the node's virtual time. */
export function sleep(node, ms) {
  return new Promise((resolve) => {
    node.after(ms, resolve);
  });
}

/** Runs `task` periodically, starting when the node knows its id and its peers. */
export function everyAfterInit(node, intervalMs, task) {
  node.onInit(() => {
    node.every(intervalMs, task);
  });
}

export function sendToPeers(node, type, body) {
  for (const peer of node.peers) node.send(peer, type, body);
}

/** Shards numeric keys over the nodes. */
export function findOwner(node, key) {
  return node.nodeIds[Number(key) % node.nodeIds.length];
}

/** Reads a key from a service. Returns `fallback` if the key does not exist. */
export async function readOrDefault(node, service, key, fallback) {
  try {
    const reply = await node.rpc(service, READ, { key });
    return reply.value;
  } catch (error) {
    if (error instanceof RpcError && error.code === KEY_DOES_NOT_EXIST) return fallback;
    throw error;
  }
}

/** Sends a compare-and-set that creates a missing key. Rejects if the comparison fails. */
export function compareAndSet(node, service, { key, from, to }, rpcOptions) {
  return node
    .rpc(service, CAS, { key, from, to, create_if_not_exists: true }, rpcOptions)
    .catch(forwardError);
}
