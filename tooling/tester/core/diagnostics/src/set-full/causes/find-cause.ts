/**
 * Explains why a node's last read lacks a value. We follow the value's route backwards, from the read to the
 * client. The direction matters when a node discards the value: a search from the client would report only
 * that the node failed to forward it.
 */
import { isClient, type SendEvent, senderOf, typeOf } from "@gossip-glomers/trace";
import { explainLoss } from "../../causes/lost-write.ts";
import { MAX_STEPS } from "../../steps/arrange.ts";
import { phrase } from "../../wording/phrase.ts";
import {
  findFirstReadWithout,
  findLastReadWith,
  type MissingValue,
  type TracedRead,
} from "../missing-value.ts";
import { addKills } from "./lost-copies.ts";
import { explainLostMessages } from "./lost-messages.ts";
import type { MissingValueCause } from "./missing-value-cause.ts";
import { explainNeverSent } from "./never-sent.ts";

export function findCause(missing: MissingValue): MissingValueCause {
  return (
    explainForgotten(missing) ??
    explainIgnored(missing) ??
    explainLostMessages(missing) ??
    explainNeverSent(missing) ??
    explainLateMessage(missing) ??
    explainPossibleReceipt(missing) ?? { node: missing.origin, facts: [] }
  );
}

/**
 * Explains a value that appeared in reads and later disappeared. Blames the last node to return the value,
 * because that node held the last copy.
 */
function explainForgotten(missing: MissingValue): MissingValueCause | undefined {
  const lastReads = missing.lackingNodes.flatMap((node) => findLastReadWith(missing, node) ?? []);
  const lastReadWith = lastReads.sort((a, b) => a.completion.time - b.completion.time).at(-1);
  if (lastReadWith === undefined) return undefined;
  const node = lastReadWith.request.dest;
  const read = findFirstReadWithout(missing, node);
  const at = lastReadWith.completion.time;
  const facts = [phrase("value-read-then-lost", { node, value: missing.value, at })];
  const cause = addKills(missing, at, { node, read, facts });
  const isExplainedByKill = cause.facts.length > facts.length;
  if (read === undefined || isExplainedByKill) return cause;
  return { ...cause, suspects: listInputsBetween(missing, lastReadWith, read) };
}

/**
 * Lists the messages that the node received between two reads, any of which may have erased the value.
 * Returns none if there are too many for the diagram, since showing only some would be a guess.
 */
function listInputsBetween(
  { flow }: MissingValue,
  first: TracedRead,
  second: TracedRead,
): readonly SendEvent[] {
  const inputs = flow.messageIndex
    .deliveriesBetween(first.request.dest, first.requestPosition, second.replyPosition)
    .map(({ message }) => message)
    .filter((message) => message !== first.request && message !== second.request);
  // The inputs may fill only half of the diagram. The add, the two reads and the value's route need the rest.
  return inputs.length <= MAX_STEPS / 2 ? inputs : [];
}

/**
 * Explains a value that reached some nodes but is missing from their reads. Blames the earliest receiver,
 * because that node may also have failed to forward the value.
 */
function explainIgnored(missing: MissingValue): MissingValueCause | undefined {
  const { flow, losses } = missing;
  const receivedLosses = losses.flatMap((loss) =>
    loss.fate.kind === "received" ? { loss, ...loss.fate } : [],
  );
  const [first] = receivedLosses.sort(
    (a, b) => flow.messageIndex.arrivalPosition(a.carrier) - flow.messageIndex.arrivalPosition(b.carrier),
  );
  if (first === undefined) return undefined;
  const { loss, carrier } = first;
  // If a message was lost, do not blame the node that received the client's request. That node may be a
  // follower that was still waiting for its leader to replicate the value.
  if (isClient(carrier.src) && losses.some(({ fate }) => fate.kind === "lost")) return undefined;
  const node = carrier.dest;
  const cause = {
    ...explainLoss(loss),
    node,
    read: findFirstReadWithout(missing, node),
  };
  return addKills(missing, flow.run.deliveries.get(carrier.id) ?? carrier.at, cause);
}

function explainLateMessage({ losses }: MissingValue): MissingValueCause | undefined {
  const loss = losses.find(({ fate }) => fate.kind === "late");
  return loss?.fate.kind === "late" ? { ...explainLoss(loss), node: senderOf(loss.fate.carrier) } : undefined;
}

/**
 * A fallback that reports only that the node received a message containing the missing number. We rely on
 * reads to prove which messages carry values. If all nodes ignore their peers, no read provides that proof.
 */
function explainPossibleReceipt(missing: MissingValue): MissingValueCause | undefined {
  const { value, lackingNodes, arrivals } = missing;
  const [message] = lackingNodes.flatMap((node) => arrivals.get(node) ?? []);
  if (message === undefined) return undefined;
  const { dest: node } = message;
  const from = senderOf(message);
  return {
    node,
    read: findFirstReadWithout(missing, node),
    facts: [phrase("number-delivered", { node, from, type: typeOf(message), value })],
    cited: [message],
    isInternal: true,
  };
}
