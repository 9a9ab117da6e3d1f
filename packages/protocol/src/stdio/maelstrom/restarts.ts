/**
 * Handles Maelstrom's restarts of a killed node.
 *
 * Each test numbers its clients from c0, and sends each `init` from a new client. So in a cluster of n nodes, an
 * `init` from one of the first n clients begins a test, and any other follows a restart.
 *
 * Maelstrom queues the messages to a killed node, and delivers this backlog right after `init_ok`. Its clients may
 * have timed out long ago, and a reply to one of them would mute the node (see `node/late-replies.ts`). A node cannot
 * tell a request's age, so for a moment it ignores every client that is older than the sender of `init`. At worst,
 * that costs a client one timeout.
 */
import type { Node } from "../../node/node.ts";

/** How long after `init_ok` the backlog may arrive. It usually takes a few milliseconds. */
const BACKLOG_WINDOW_MS = 1_000;

export function isRestart(initSender: string, nodeCount: number): boolean {
  return parseClientNumber(initSender) >= nodeCount;
}

/**
 * Returns a filter that must see the sender and type of every incoming message, and rejects the requests of a backlog.
 * Call this function after the node's setup, so that the window opens after all other `onInit` hooks.
 */
export function createBacklogFilter(
  node: Node,
  isUnderMaelstrom: () => boolean,
): (src: string, type: unknown) => boolean {
  let initSender = "";
  let isWindowOpen = false;
  node.onInit(() => {
    isWindowOpen = isRestart(initSender, node.nodeIds.length) && isUnderMaelstrom();
    if (!isWindowOpen) return;
    node.after(BACKLOG_WINDOW_MS, () => {
      isWindowOpen = false;
    });
  });
  return (src, type) => {
    if (type === "init") initSender = src;
    const mayBeOld = isWindowOpen && parseClientNumber(src) < parseClientNumber(initSender);
    if (mayBeOld)
      node.log.info(`Ignored a request from ${src}, which may have timed out before the restart.`);
    return !mayBeOld;
  };
}

/** Returns NaN, for which every comparison is false, unless the address names one of Maelstrom's clients. */
function parseClientNumber(address: string): number {
  return Number(/^c(\d+)$/.exec(address)?.[1]);
}
