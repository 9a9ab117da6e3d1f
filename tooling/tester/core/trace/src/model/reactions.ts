/** Lists what a node sent immediately after it received a message. */
import type { SendEvent } from "../trace/events.ts";
import { isClient } from "./address.ts";
import { Journal } from "./journal.ts";
import type { Run } from "./run.ts";

/**
 * Lists the messages that a node sent to peers and services between `request` and the node's next input. The
 * request caused these messages, unless a timer fired in that interval.
 */
export function listReactions(run: Run, request: SendEvent): readonly SendEvent[] {
  return listSentBeforeNextInput(run, request).filter(({ dest }) => !isClient(dest));
}

export function listSentBeforeNextInput(run: Run, input: SendEvent): readonly SendEvent[] {
  const journal = Journal.of(run);
  const arrival = journal.arrivalPosition(input);
  const next = journal.deliveriesTo(input.dest).find(({ position }) => position > arrival);
  return journal.sentBetween(input.dest, arrival, next?.position ?? Number.POSITIVE_INFINITY);
}
