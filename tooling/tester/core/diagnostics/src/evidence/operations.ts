/** Looks up the invocation and messages for an operation in the history. */
import { exchangeOf, type Operation, pairCalls, perRun, type Run, senderOf } from "@gossip-glomers/trace";

/** Returns the ids of an operation's request and reply, if they were traced. */
export function listOperationMessageIds(run: Run, index: number): readonly number[] {
  const { request, reply } = run.operationEvents.get(index) ?? {};
  return [request, reply].filter((id) => id !== undefined);
}

const indexInvocationsByCompletion = perRun(
  ({ history }) => new Map(pairCalls(history).map((call) => [call.completion?.index, call.invocation])),
);

/**
 * Returns the invocation that matches a completion. Returns `operation` itself if it is already an invocation
 * or has no match.
 */
export function findInvocation(run: Run, operation: Operation): Operation {
  return indexInvocationsByCompletion(run).get(operation.index) ?? operation;
}

/** Names the operation's client, or its process if the history has no trace. */
export function nameClient(run: Run, { index, process }: Operation): string {
  return run.operationEvents.get(index)?.client ?? `process ${process}`;
}

/** Names the node that received the request, or the process if there is no trace. */
export function nameNode(run: Run, operation: Operation): string {
  return findAskedNode(run, operation) ?? `process ${operation.process}`;
}

export function findAskedNode(run: Run, { index }: Operation): string | undefined {
  return run.operationEvents.get(index)?.node;
}

/**
 * Returns the node that replied, which may be a leader rather than the node that was asked. Null without a
 * trace.
 */
export function findReplyingNode(run: Run, operation: Operation | undefined): string | null {
  if (operation === undefined) return null;
  return senderOf(exchangeOf(run, operation.index).reply) ?? findAskedNode(run, operation) ?? null;
}

/**
 * Whether a client may ask for a key that is missing or has another value, and so expects errors 20 to 22.
 * That is true of a key-value workload, and may be true of a custom one.
 */
export function clientsExpectStateErrors({ history, replies }: Run): boolean {
  return replies !== undefined || history.some(({ f }) => f === "write" || f === "cas");
}
