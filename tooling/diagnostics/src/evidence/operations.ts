/** Finds what belongs to an operation of the history: its invocation and its messages. */
import { exchangeOf, type Operation, pairCalls, perRun, type Run, senderOf } from "@gossip-glomers/history";

/** The ids of an operation's request and reply, as far as the trace has them. */
export function operationMessageIds(run: Run, index: number): readonly number[] {
  const { request, reply } = run.operationEvents.get(index) ?? {};
  return [request, reply].filter((id) => id !== undefined);
}

const indexInvocationsByCompletion = perRun(
  ({ history }) => new Map(pairCalls(history).map((call) => [call.completion?.index, call.invocation])),
);

/**
 * Returns the invocation of a completion. An invocation, or a completion that has none, is returned as is.
 */
export function findInvocation(run: Run, operation: Operation): Operation {
  return indexInvocationsByCompletion(run).get(operation.index) ?? operation;
}

/** A history without a trace has no clients, so this names the process instead. */
export function nameClient(run: Run, { index, process }: Operation): string {
  return run.operationEvents.get(index)?.client ?? `process ${process}`;
}

/** Like `nameClient`, for the node that was asked. */
export function nameNode(run: Run, operation: Operation): string {
  return findAskedNode(run, operation) ?? `process ${operation.process}`;
}

export function findAskedNode(run: Run, { index }: Operation): string | undefined {
  return run.operationEvents.get(index)?.node;
}

/** A leader may reply in place of the node that was asked. Returns null if the run has no trace. */
export function findReplyingNode(run: Run, operation: Operation | undefined): string | null {
  if (operation === undefined) return null;
  return senderOf(exchangeOf(run, operation.index).reply) ?? findAskedNode(run, operation) ?? null;
}
