/**
 * After a replay, the node's new replies are spliced into the trace. This file updates the trace's operations
 * to match, by running the workload's clients against those replies.
 */

import {
  type Connection,
  classifyError,
  parseReply,
  RpcTimeout,
  seconds,
  type Workload,
} from "@gossip-glomers/simulator";
import {
  isExactRecord,
  type Operation,
  printExactJson,
  type SendEvent,
  senderOf,
  type TraceEvent,
} from "@gossip-glomers/trace";

interface ReplayedNode {
  readonly node: string;
  /** The messages that the node received in the replay. */
  readonly requests: readonly SendEvent[];
  readonly workload: Workload;
}

/** A node's replies, by the `getRequestKey` of their requests. */
type Replies = ReadonlyMap<string, SendEvent>;

/**
 * Recomputes the completion of each operation whose reply differs from the recorded one.
 *
 * @param spliced - the trace with the new replies and the recorded operations
 * @param recorded - the original trace
 */
export async function recomputeOperations(
  spliced: readonly TraceEvent[],
  recorded: readonly TraceEvent[],
  { node, requests, workload }: ReplayedNode,
): Promise<readonly TraceEvent[]> {
  const replies = indexReplies(node, spliced);
  const recordedReplies = indexReplies(node, recorded);
  const requestIndexById = new Map(requests.map(({ id }, index) => [id, index]));
  const lastOpByProcess = new Map<Operation["process"], Operation>();
  const result: TraceEvent[] = [];
  for (const event of spliced) {
    result.push(event);
    if (event.kind !== "op") continue;
    const { op, reply: _recordedReplyId, ...eventFields } = event;
    const invocation = lastOpByProcess.get(op.process);
    lastOpByProcess.set(op.process, op);
    // Skip every event except the completion of a request that was replayed, and whose reply has changed.
    const requestIndex = event.request === undefined ? undefined : requestIndexById.get(event.request);
    if (requestIndex === undefined) continue;
    const request = requests[requestIndex];
    if (invocation?.type !== "invoke" || request === undefined) continue;
    const reply = replies.get(getRequestKey(request));
    if (printBody(reply) === printBody(recordedReplies.get(getRequestKey(request)))) continue;

    const outcome = await workload
      .client(createReplayConnection(node, iterateClientRequests(requests, requestIndex), replies))
      .invoke({ ...invocation, thread: 0 })
      .catch((error: unknown) => classifyError(error, op.f, workload.errors));
    const { error: _recordedError, exception: _recordedException, ...opFields } = op;
    result[result.length - 1] = {
      ...eventFields,
      ...(reply !== undefined && { reply: reply.id }),
      op: { ...opFields, value: invocation.value, ...outcome },
    };
  }
  return result;
}

/**
 * Creates a fake connection. Each call takes the client's next recorded request, and returns the reply that
 * the node gave in the replay.
 */
function createReplayConnection(
  node: string,
  requests: Iterator<SendEvent, undefined>,
  replies: Replies,
): Connection {
  return {
    node,
    nodes: [node],
    async call(definition, payload) {
      const { value: request } = requests.next();
      // If the recording lacks this call, fake a successful reply. For example, a Kafka client commits after
      // a non-empty poll. If the original poll was empty, no commit was recorded.
      if (request === undefined || readField(request, "type") !== definition.type)
        return parseReply(node, definition, payload, { type: definition.replyType, in_reply_to: 0 });
      const body = replies.get(getRequestKey(request))?.body;
      if (!isExactRecord(body)) throw new RpcTimeout(node, request.body, seconds(5));
      return parseReply(node, definition, payload, body);
    },
  };
}

/** Yields the request at `start`, and the later requests of the same client. */
function* iterateClientRequests(
  requests: readonly SendEvent[],
  start: number,
): Generator<SendEvent, undefined> {
  const client = requests[start]?.src;
  for (let index = start; index < requests.length; index += 1) {
    const request = requests[index];
    if (request !== undefined && request.src === client) yield request;
  }
}

function indexReplies(node: string, events: readonly TraceEvent[]): Replies {
  const replies = new Map<string, SendEvent>();
  for (const event of events) {
    if (event.kind !== "send" || senderOf(event) !== node) continue;
    const inReplyTo = readField(event, "in_reply_to");
    if (inReplyTo !== "") replies.set(`${event.dest} ${inReplyTo}`, event);
  }
  return replies;
}

function getRequestKey(request: SendEvent): string {
  return `${request.src} ${readField(request, "msg_id")}`;
}

function readField({ body }: SendEvent, name: string): string {
  return isExactRecord(body) ? String(body[name] ?? "") : "";
}

function printBody(message: SendEvent | undefined): string | null {
  return message === undefined ? null : printExactJson(message.body);
}
