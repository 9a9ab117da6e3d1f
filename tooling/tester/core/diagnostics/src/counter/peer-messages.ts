/**
 * Lists the message fields that may carry counts between nodes. Every field is a candidate, whatever its
 * name.
 */

import { isBetweenNodes, perRun, type Run, type SendEvent } from "@gossip-glomers/trace";

export const listPeerMessages: (run: Run) => readonly SendEvent[] = perRun((run) =>
  [...run.messages.values()].filter(isBetweenNodes),
);
