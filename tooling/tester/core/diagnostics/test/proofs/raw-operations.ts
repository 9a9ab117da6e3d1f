/** Clients' operations in a raw trace, for the proofs. */
import type { Operation } from "@gossip-glomers/trace";
import { cachePerTrace, isClient, isNode, NEVER, type RawMessage, type RawTrace } from "./raw-trace.ts";

export interface RawOperation {
  readonly invocation: Operation;
  /** The completion, or the invocation if there is none. */
  readonly end: Operation;
  /** The positions of the invocation and of the completion, which may be `NEVER`. */
  readonly invoked: number;
  readonly completed: number;
  readonly request: RawMessage;
  readonly reply: RawMessage | undefined;
}

/** In the order of their invocations. */
export const listOperations: (raw: RawTrace) => readonly RawOperation[] = cachePerTrace((raw) => {
  const operations: RawOperation[] = [];
  for (const [invoked, event] of raw.events.entries()) {
    if (event.kind !== "op" || event.op.type !== "invoke" || event.op.process === "nemesis") continue;
    const completed = findCompletion(raw, invoked, event.op.process);
    const completion = raw.events[completed];
    const end = completion?.kind === "op" ? completion : event;
    // Only completions record a request id. Without an id, use the first client message after the invocation.
    const request = raw.messages.find(({ id, src, sendPosition }) =>
      end.request === undefined ? isClient(src) && sendPosition > invoked : id === end.request,
    );
    const reply = raw.messages.find(({ id }) => id === end.reply);
    if (request === undefined) continue;
    operations.push({ invocation: event.op, end: end.op, invoked, completed, request, reply });
  }
  return operations;
});

function findCompletion({ events }: RawTrace, invoked: number, process: Operation["process"]): number {
  for (let position = invoked + 1; position < events.length; position++) {
    const event = events[position];
    if (event?.kind === "op" && event.op.process === process) return position;
  }
  return NEVER;
}

/** Whether `node` was asked by the client, or received a message from another node before the reply. */
export function mayHaveExecuted(raw: RawTrace, { request, reply }: RawOperation, node: string): boolean {
  if (request.dest === node) return true;
  return raw
    .to(node)
    .some(
      ({ src, sendPosition, arrivalPosition }) =>
        isNode(src) &&
        sendPosition > request.arrivalPosition &&
        arrivalPosition < (reply?.sendPosition ?? NEVER),
    );
}
