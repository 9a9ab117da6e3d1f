/** Operations. */
import { pairCalls, perRun, type Run } from "@gossip-glomers/checkers";
import type { Operation } from "@gossip-glomers/history";

/** The ids of an operation's request and reply, as far as they are known. */
export function operationMessageIds(run: Run, index: number): readonly number[] {
  const { request, reply } = run.operationEvents.get(index) ?? {};
  return [request, reply].filter((id) => id !== undefined);
}

/** The invocation of a completion; the operation itself if it is one, or if the history lacks it. */
export function findInvocation(run: Run, operation: Operation): Operation {
  return invocationsIn(run).get(operation.index) ?? operation;
}

const invocationsIn = perRun(
  ({ history }) => new Map(pairCalls(history).map((call) => [call.completion?.index, call.invocation])),
);
