/**
 * Picks a failure that start-up cannot explain. A correct node may refuse requests until the cluster is ready,
 * so a failure before the run's first success shows nothing wrong.
 */
import {
  exchangeOf,
  isBetweenNodes,
  Journal,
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
  // The run ends before a slow node answers its last request, so only an early one shows the late reply.
  const hasTimedOut = run.operationEvents.get(first.index)?.reply === undefined;
  if (hasTimedOut && mayBeAnsweredLate(run, first)) return undefined;

  const isUnexpected = (failure: Operation): boolean => !mayFailOnCorrectNode(run, failure);
  const last = failures.findLast(isUnexpected);
  if (last === undefined) return undefined;
  if (firstSuccess !== undefined) return { failure: last, exchange: [] };

  // Prefer the node that began the exchange, because it was the last to try to make progress.
  const [opening] = listLastExchange(run, last);
  const followsOpening = ({ index, time }: Operation): boolean =>
    opening !== undefined && time >= opening.at && run.operationEvents.get(index)?.node === opening.src;
  const failure = failures.filter(followsOpening).findLast(isUnexpected) ?? last;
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
  const journal = Journal.of(run);
  const hadArrived = (message: SendEvent): boolean =>
    journal.arrivalPosition(message) < journal.sendPosition(last);
  const previous = journal.requestOf(last) ?? journal.sentOnLink(last.dest, last.src).findLast(hadArrived);
  return previous === undefined ? [last] : [previous, last];
}
