/**
 * Finds an add that is missing from a node's total because it never reached that node.
 *
 * Deltas are not unique, so we cannot recognise an add in a message by its value. Any message may carry
 * the add if it follows the add in Lamport's happened-before order. causes/lost-write.ts describes what happened
 * to those messages.
 */
import { MessageIndex, type Run, type SendEvent, senderOf, type TracePosition } from "@gossip-glomers/trace";
import { explainLoss, type LostWrite, locateLoss } from "../causes/lost-write.ts";
import type { Carriers } from "../evidence/write-fate.ts";
import type { Cause } from "../finding/cause.ts";
import { type Add, isAcknowledged, listAddsAt, listCounterNodes } from "./adds.ts";
import { listPeerMessages } from "./peer-messages.ts";
import type { WrongRead } from "./wrong-read.ts";

/**
 * Finds an add that cannot have reached the read, because no chain of messages connects them. Ignores message
 * contents.
 */
export function explainUnreachedAdd(run: Run, read: WrongRead): Cause | undefined {
  for (const node of listCounterNodes(run)) {
    // Check only each node's last add. If that add could reach the reader, so could the earlier adds.
    const add = node === read.node ? undefined : findLastAdd(run, node, read.handlerReplyPosition);
    if (add === undefined) continue;
    const carriers = { messages: listCausalSuccessors(run, add), isCertain: false, isComplete: true };
    const loss = locateLossOfAdd(run, add, carriers, read);
    if (loss !== undefined) return explainLoss(loss);
  }
  return undefined;
}

/** Finds the node's last acknowledged nonzero add. Unacknowledged adds are allowed to be missing. */
function findLastAdd(run: Run, node: string, before: TracePosition): Add | undefined {
  return listAddsAt(run, node).findLast(
    (add) => add.arrival < before && add.delta !== 0 && isAcknowledged(add),
  );
}

/** Lists the messages that follow the add in happened-before order. */
function listCausalSuccessors(run: Run, add: Add): readonly SendEvent[] {
  const messageIndex = MessageIndex.of(run);
  const earliestKnowledge = new Map([[add.node, add.arrival]]);
  const getKnowledge = (node: string) => earliestKnowledge.get(node) ?? Number.POSITIVE_INFINITY;
  const successors: SendEvent[] = [];
  for (const message of listPeerMessages(run)) {
    if (messageIndex.sendPosition(message) < getKnowledge(senderOf(message))) continue;
    successors.push(message);
    earliestKnowledge.set(
      message.dest,
      Math.min(getKnowledge(message.dest), messageIndex.arrivalPosition(message)),
    );
  }
  return successors;
}

function locateLossOfAdd(run: Run, add: Add, carriers: Carriers, read: WrongRead): LostWrite | undefined {
  const name = { value: String(add.delta), isDelta: true };
  return locateLoss(run, { name, request: add.request, carriers }, read);
}
