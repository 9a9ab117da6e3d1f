/** The clients' requests in a trace, each with its reply and the time at which the client stopped waiting. */

import { Keyword } from "../datum.ts";
import type { Nanoseconds } from "../operation.ts";
import type { OperationEvent, SendEvent } from "../trace/events.ts";
import { isClient } from "./address.ts";
import { perRun } from "./per-run.ts";
import type { Run } from "./run.ts";

/** A client's request that was delivered to a node. */
export interface ClientRequest {
  readonly node: string;
  readonly request: SendEvent;
  /** When the request was delivered. */
  readonly at: Nanoseconds;
  readonly reply: SendEvent | undefined;
  /** When the client received the reply or timed out. Infinity if the run ended first. */
  readonly until: Nanoseconds;
  /** False for a request that was still open when the run ended. */
  readonly hasTimedOut: boolean;
  /**
   * Whether the run was stopped while the client was still waiting. `until` is then the time of that stop.
   */
  readonly isInterrupted?: boolean;
}

/**
 * Whether the event completes an operation that sent a request but got no reply. Covers both timeouts and
 * interruptions.
 */
export function hasTimedOut({ op, request, reply }: OperationEvent): boolean {
  return op.type !== "invoke" && request !== undefined && reply === undefined;
}

/** Returns the requests in the order of their delivery. */
export const clientRequests: (run: Run) => readonly ClientRequest[] = perRun((run) => {
  const completionByRequest = new Map<number | undefined, OperationEvent>();
  for (const event of run.operationEvents.values()) {
    if (event.op.type !== "invoke") completionByRequest.set(event.request, event);
  }
  const requests: ClientRequest[] = [];
  for (const request of run.messages.values()) {
    const at = run.deliveries.get(request.id);
    if (at === undefined || !isClient(request.src)) continue;
    const completion = completionByRequest.get(request.id);
    const reply = completion?.reply === undefined ? undefined : run.messages.get(completion.reply);
    const until = completion?.op.time ?? Number.POSITIVE_INFINITY;
    const error = completion?.op.error;
    const lacksReply = completion !== undefined && hasTimedOut(completion);
    const isInterrupted = lacksReply && error instanceof Keyword && error.name === "interrupted";
    const isTimeout = lacksReply && !isInterrupted;
    requests.push({ node: request.dest, request, at, reply, until, hasTimedOut: isTimeout, isInterrupted });
  }
  return requests.sort((a, b) => a.at - b.at);
});
