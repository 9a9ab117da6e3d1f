/** The parts that the faulty counters share. */
import { message, pnCounter } from "@gossip-glomers/protocol";
import { everyAfterInit, ignore, sendToPeers } from "./helpers.mjs";

/** A one-way message. */
export const GOSSIP = message("tell");
/** A request that the receiver replies to. */
export const REQUEST = message("ask");

/**
 * Serves the workload with `add(delta, request)` and `read()`, which may be async. `onGossip(body, sender)`
 * handles `GOSSIP` messages.
 */
export function serveCounter(node, { add, read, onGossip = ignore }) {
  node.serve(pnCounter, {
    add: ({ delta }, request) => add(delta, request),
    read: async () => ({ value: await read() }),
  });
  node.on(GOSSIP, (body, { src }) => onGossip(body, src));
}

export function gossipEvery(node, intervalMs, createBody) {
  everyAfterInit(node, intervalMs, () => sendToPeers(node, GOSSIP, createBody()));
}

/** Adds up the values of an object or an array. */
export function sumValues(numbers) {
  return Object.values(numbers).reduce((total, number) => total + number, 0);
}
