/** Finds the messages that may have copied an update from the node that executed it to other nodes. */
import {
  isBetweenNodes,
  isClient,
  MessageIndex,
  type Run,
  type SendEvent,
  senderOf,
  type TracePosition,
} from "@gossip-glomers/trace";
import type { Handling } from "../evidence/handling.ts";
import { mayCarryUpdate, type RegisterCall } from "./operations.ts";

/**
 * Lists the node-to-node messages that may carry the update. Searches from the arrival of the update request
 * to `until`.
 */
export function listPossibleCarriers(
  run: Run,
  update: RegisterCall,
  { request }: Handling,
  until: TracePosition,
): SendEvent[] {
  const messageIndex = MessageIndex.of(run);
  const since = messageIndex.arrivalPosition(request);
  return [...run.messages.values()].filter((message) => {
    const sentAt = messageIndex.sendPosition(message);
    const isInRange = since < sentAt && sentAt < until;
    const route = { src: senderOf(message), dest: message.dest };
    return isInRange && isBetweenNodes(route) && mayCarryUpdate(message, update);
  });
}

/** Whether the update may have reached a majority of nodes before it was acknowledged. */
export function reachedMajority(run: Run, update: RegisterCall, handling: Handling): boolean {
  const { node, handlerReplyPosition: confirmedAt } = handling;
  const informed = new Set([node]);
  for (const message of listPossibleCarriers(run, update, handling, confirmedAt)) {
    if (MessageIndex.of(run).arrivalPosition(message) < confirmedAt) informed.add(message.dest);
  }
  const cluster = new Set(
    [...run.messages.values()].map(({ dest }) => dest).filter((dest) => !isClient(dest)),
  );
  return informed.size > cluster.size / 2;
}
