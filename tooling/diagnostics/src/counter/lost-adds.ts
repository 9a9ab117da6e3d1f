/**
 * Finds an add that is missing from a node's total because it never reached that node.
 *
 * Deltas are not unique, so we cannot recognise an add in a message by its value. Two rules decide which
 * messages carry the add, and causes/lost-write.ts describes what happened to them:
 *
 * - If the numbers in some message field sum to the sender's adds, the sender sends each delta once. The next
 *   message with that field carries the add.
 * - Otherwise any message may carry the add if it follows the add in Lamport's happened-before order.
 */
import {
  groupBy,
  Journal,
  type Run,
  type SendEvent,
  senderOf,
  type TracePosition,
} from "@gossip-glomers/history";
import { explainLoss, type LostWrite, locateLoss } from "../causes/lost-write.ts";
import type { Carriers } from "../evidence/write-fate.ts";
import { type Cause, joinCauses } from "../finding/cause.ts";
import { phrase } from "../wording/phrase.ts";
import type { PeerField } from "../wording/phrases/counter.ts";
import { type Add, isAcknowledged, listAddsAt, listCounterNodes, sumDeltas } from "./adds.ts";
import { listPeerFields, listPeerMessages, readPeerField } from "./peer-fields.ts";
import { measureShortfall, type WrongRead } from "./wrong-read.ts";

interface SentDelta {
  readonly message: SendEvent;
  readonly delta: number;
}

/**
 * Blames a wrong read on lost messages to the reading node, if their deltas add up to exactly the amount that
 * the read is missing.
 */
export function explainLostDeltas(run: Run, read: WrongRead): Cause | undefined {
  const shortfall = measureShortfall(run, read);
  // Lost deltas that cancel each other out explain nothing.
  if (shortfall === 0) return undefined;
  for (const field of listPeerFields(run)) {
    const lost = listSentDeltas(run, field, read.node).filter(
      ({ message }) => !run.deliveries.has(message.id),
    );
    const message = lost.find(({ delta }) => delta !== 0)?.message;
    if (message === undefined || sumDeltas(lost) !== shortfall) continue;

    const add = findLastAdd(run, senderOf(message), Journal.of(run).sendPosition(message));
    const carriers = { messages: [message], isCertain: false, isComplete: true };
    const loss = add && locateLossOfAdd(run, add, carriers, read);
    if (loss?.fate.kind !== "lost") continue;
    const sum = phrase("deltas-lost", { ...field, to: read.node, sum: shortfall });
    return joinCauses({ facts: [sum] }, loss.cause);
  }
  return undefined;
}

/**
 * Lists the deltas that peers sent to `receiver` in `field`. We treat a peer's numbers as deltas only if they
 * have the same sum as that peer's adds. A peer without adds has no deltas, even if its numbers sum to 0.
 */
function listSentDeltas(run: Run, field: PeerField, receiver: string): readonly SentDelta[] {
  const sent: SentDelta[] = [];
  for (const message of listPeerMessages(run)) {
    const delta = message.dest === receiver ? readPeerField(field, message) : undefined;
    if (typeof delta === "number") sent.push({ message, delta });
  }
  return [...groupBy(sent, ({ message }) => senderOf(message))]
    .filter(([sender]) => listAddsAt(run, sender).some(({ delta }) => delta !== 0))
    .filter(([sender, deltas]) => sumDeltas(deltas) === sumDeltas(listAddsAt(run, sender)))
    .flatMap(([, deltas]) => deltas);
}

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
  const journal = Journal.of(run);
  const earliestKnowledge = new Map([[add.node, add.arrival]]);
  const getKnowledge = (node: string) => earliestKnowledge.get(node) ?? Number.POSITIVE_INFINITY;
  const successors: SendEvent[] = [];
  for (const message of listPeerMessages(run)) {
    if (journal.sendPosition(message) < getKnowledge(senderOf(message))) continue;
    successors.push(message);
    earliestKnowledge.set(
      message.dest,
      Math.min(getKnowledge(message.dest), journal.arrivalPosition(message)),
    );
  }
  return successors;
}

function locateLossOfAdd(run: Run, add: Add, carriers: Carriers, read: WrongRead): LostWrite | undefined {
  const name = { value: String(add.delta), isDelta: true };
  return locateLoss(run, { name, request: add.request, carriers }, read);
}
