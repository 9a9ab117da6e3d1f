/** The parts that the faulty key-value stores share. */
import { message, RpcError } from "@gossip-glomers/protocol";
import { KEY_DOES_NOT_EXIST, PRECONDITION_FAILED, sendToPeers } from "./helpers.mjs";

export const REPLICATE = message("copy");
export const VOTE = message("vote");

export function keyNotFound() {
  return new RpcError(KEY_DOES_NOT_EXIST, "no such key");
}

export function valueMismatch() {
  return new RpcError(PRECONDITION_FAILED, "another value");
}

/** Returns correct handlers for a single node that keeps its data in `values`, a Map. */
export function createLocalHandlers(values) {
  return {
    read: ({ key }) => {
      if (!values.has(key)) throw keyNotFound();
      return { value: values.get(key) };
    },
    write: ({ key, value }) => {
      values.set(key, value);
    },
    cas: ({ key, from, to }) => {
      if (!values.has(key)) throw keyNotFound();
      if (values.get(key) !== from) throw valueMismatch();
      values.set(key, to);
    },
  };
}

/** Returns handlers that pass every request to `handle(operation, body)`. */
export function routeAllTo(handle) {
  return {
    read: (body) => handle("read", body),
    write: (body) => handle("write", body),
    cas: (body) => handle("cas", body),
  };
}

/** Returns local handlers that also send each changed value to every peer, once and without waiting. */
export function createReplicatingHandlers(node, values) {
  const local = createLocalHandlers(values);
  node.on(REPLICATE, local.write);
  return routeAllTo((operation, body) => {
    const reply = local[operation](body);
    if (operation !== "read") sendToPeers(node, REPLICATE, { key: body.key, value: values.get(body.key) });
    return reply;
  });
}
