/**
 * Lists what a node sent and received while it handled a request.
 *
 * The trace does not record which request caused a message. If the node handled several requests
 * concurrently, the results include the messages for all those requests.
 */
import { isClient, MessageIndex, type Run, senderOf, type TracePosition } from "@gossip-glomers/trace";
import type { Handling } from "./handling.ts";
import { listServiceCalls, type ServiceCall } from "./service-calls.ts";

/** The service calls that the handler began before it replied. */
export function listHandlerCalls(run: Run, handling: Handling): readonly ServiceCall[] {
  const messageIndex = MessageIndex.of(run);
  const start = messageIndex.arrivalPosition(handling.request);
  return listServiceCalls(run).filter(({ node, request }) => {
    const sentAt = messageIndex.sendPosition(request);
    const isDuringHandling = start < sentAt && sentAt < handling.handlerReplyPosition;
    return node === handling.node && isDuringHandling;
  });
}

/** The service reads whose results the handler had when it replied. */
export function listHandlerReads(run: Run, handling: Handling): readonly ServiceCall[] {
  const messageIndex = MessageIndex.of(run);
  return listHandlerCalls(run, handling).filter(
    ({ type, reply }) =>
      type === "read" && messageIndex.arrivalPosition(reply) < handling.handlerReplyPosition,
  );
}

/**
 * Lists the nodes and services that completed a round trip with `node` between `start` and `end`. A peer
 * counts if it received a message from `node`, and then sent any message that reached `node`. This works for
 * any protocol.
 */
export function listRoundTripPeers(
  run: Run,
  node: string,
  start: TracePosition,
  end: TracePosition,
): readonly string[] {
  const messageIndex = MessageIndex.of(run);
  // Maps each peer to the position where it first received a message from `node`.
  const firstArrivals = new Map<string, TracePosition>();
  for (const message of messageIndex.sentBetween(node, start, end)) {
    if (isClient(message.dest) || message.dest === node) continue;
    const arrival = messageIndex.arrivalPosition(message);
    if (arrival < (firstArrivals.get(message.dest) ?? end)) firstArrivals.set(message.dest, arrival);
  }

  const received = messageIndex.deliveriesBetween(node, start, end - 1);
  const peers: string[] = [];
  for (const [peer, arrival] of firstArrivals) {
    const cameBack = received.some(
      ({ message }) => senderOf(message) === peer && messageIndex.sendPosition(message) > arrival,
    );
    if (cameBack) peers.push(peer);
  }
  return peers;
}
