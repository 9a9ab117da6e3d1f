/**
 * Finds the call whose failure a node did not catch. If nobody awaits an RPC, its error is raised in a library, long
 * after its handler has ended, and the stack trace has none of the author's lines.
 */
import {
  bodyField,
  findOutcome,
  hasReturned,
  Journal,
  type Nanoseconds,
  type Run,
  type SendEvent,
  type TimerOrigin,
  typeOf,
} from "@gossip-glomers/history";
import { pickFromOneLine } from "../evidence/timed-out-calls.ts";
import type { LoggedError } from "../logs/stack-trace.ts";

/** A host and a trace count time from different origins, so their differences are rounded differently. */
const ROUNDING_NS: Nanoseconds = 10;

/**
 * Returns the request of an error reply that arrived in the instant of the node's error, which repeats its text. If
 * there are several, as when all peers refuse a request, one line must have sent them all.
 */
export function findRefusedCall(
  run: Run,
  node: string,
  error: LoggedError,
  errorAt: Nanoseconds,
): SendEvent | undefined {
  const journal = Journal.of(run);
  const isRepeated = (reply: SendEvent): boolean => {
    const text = typeOf(reply) === "error" && bodyField(reply, "text");
    return typeof text === "string" && text !== "" && error.message.includes(text);
  };
  const calls = journal
    .deliveriesTo(node)
    .filter(({ message, position }) => journal.timeAt(position) === errorAt && isRepeated(message))
    .flatMap(({ message }) => journal.requestOf(message) ?? [])
    // An error from another line, such as `panic(err)`, has been caught and raised again.
    .filter(({ source }) => error.frame === null || error.frame.line === source?.line);
  return pickFromOneLine(calls);
}

/** Returns the request that was sent by the call which set the timer, if it had no reply when the node exited. */
export function findTimedOutCall(
  run: Run,
  node: string,
  { age, lines }: TimerOrigin,
  exitAt: Nanoseconds,
): SendEvent | undefined {
  const journal = Journal.of(run);
  const isOnStack = ({ source }: SendEvent) =>
    lines.some(({ file, line }) => file === source?.file && line === source.line);
  // The timers of a loop over peers fire in the order of their requests.
  return journal
    .sentBy(node)
    .filter((call) => Math.abs(exitAt - age - call.at) <= ROUNDING_NS && isOnStack(call))
    .find((call) => journal.isRequest(call) && !hasReturned(findOutcome(run, call, exitAt)));
}
