/**
 * Lists the messages between nodes. The list is cached, because several of the counter's recognisers need it.
 */

import { isBetweenNodes, perRun, type Run, type SendEvent } from "@gossip-glomers/trace";

export const listPeerMessages: (run: Run) => readonly SendEvent[] = perRun((run) =>
  [...run.messages.values()].filter(isBetweenNodes),
);
