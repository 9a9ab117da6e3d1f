/** Lists what a node sent immediately after it received a message. */
import type { SendEvent } from "../trace/events.ts";
import { isClient } from "./address.ts";
import { MessageIndex } from "./message-index.ts";
import type { Run } from "./run.ts";

/**
 * Lists the messages that a node sent to peers and services between `request` and the node's next input. The
 * request caused these messages, unless a timer fired in that interval.
 */
export function listReactions(run: Run, request: SendEvent): readonly SendEvent[] {
  return listSentBeforeNextInput(run, request).filter(({ dest }) => !isClient(dest));
}

export function listSentBeforeNextInput(run: Run, input: SendEvent): readonly SendEvent[] {
  const messageIndex = MessageIndex.of(run);
  const arrival = messageIndex.arrivalPosition(input);
  const next = messageIndex.deliveriesTo(input.dest).find(({ position }) => position > arrival);
  return messageIndex.sentBetween(input.dest, arrival, next?.position ?? Number.POSITIVE_INFINITY);
}
