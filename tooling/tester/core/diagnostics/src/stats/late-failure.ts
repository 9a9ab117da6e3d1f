/**
 * Picks the failed operation to show as an example. A correct node may refuse requests while the cluster
 * starts, so a failure before the run's first success proves nothing. In that case, we pick a later failure.
 */
import {
  exchangeOf,
  isBetweenNodes,
  MessageIndex,
  type Operation,
  type Run,
  type SendEvent,
} from "@gossip-glomers/trace";
import { mayBeAnsweredLate } from "../steps/steps.ts";
import { mayFailOnCorrectNode } from "./expected-failures.ts";

interface LateFailure {
  readonly failure: Operation;
  /** The last exchange between nodes before the failure. Empty if the cluster served some request. */
  readonly exchange: readonly SendEvent[];
}

/** Returns undefined if the first of `failures` is as good an example as any. */
export function findLateFailure(run: Run, failures: readonly Operation[]): LateFailure | undefined {
  const [first] = failures;
  const firstSuccess = run.history.find(({ type }) => type === "ok");
  // Without the messages, we cannot tell which failures a correct node would also have.
  if (first === undefined || exchangeOf(run, first.index).request === undefined) return undefined;
  if (firstSuccess !== undefined && firstSuccess.index < first.index) return undefined;
  // Keep the first failure if its reply may just have been late. A later request would not show that, because
  // the run ends before a slow node answers it.
  const hasTimedOut = run.operationEvents.get(first.index)?.reply === undefined;
  if (hasTimedOut && mayBeAnsweredLate(run, first)) return undefined;

  const isUnexpected = (failure: Operation): boolean => !mayFailOnCorrectNode(run, failure);
  const last = failures.findLast(isUnexpected);
  if (last === undefined) return undefined;
  if (firstSuccess !== undefined) return { failure: last, exchange: [] };

  // No operation ever succeeded. Prefer a failure at the node that began the last exchange between nodes,
  // because that node was the last to try to make progress.
  const [firstMessage] = listLastExchange(run, last);
  const isLaterAtSender = ({ index, time }: Operation): boolean =>
    firstMessage !== undefined &&
    time >= firstMessage.at &&
    run.operationEvents.get(index)?.node === firstMessage.src;
  const failure = failures.filter(isLaterAtSender).findLast(isUnexpected) ?? last;
  return { failure, exchange: listLastExchange(run, failure) };
}

/**
 * Lists the last message between nodes before a failure, preceded by the message that it answers. Nodes may
 * answer without `in_reply_to`, so the fallback is the last message that arrived from the opposite direction.
 */
function listLastExchange(run: Run, { time }: Operation): readonly SendEvent[] {
  const last = [...run.messages.values()].findLast(
    (message) => message.at <= time && isBetweenNodes(message),
  );
  if (last === undefined) return [];
  const messageIndex = MessageIndex.of(run);
  const hadArrived = (message: SendEvent): boolean =>
    messageIndex.arrivalPosition(message) < messageIndex.sendPosition(last);
  const previous =
    messageIndex.requestOf(last) ?? messageIndex.sentOnLink(last.dest, last.src).findLast(hadArrived);
  return previous === undefined ? [last] : [previous, last];
}
