/**
 * Finds the RPC whose failure a node did not catch. An unawaited RPC throws inside a library, long after its
 * handler has ended, so the stack trace contains no user code.
 */
import {
  bodyField,
  findOutcome,
  hasReturned,
  MessageIndex,
  type Nanoseconds,
  type Run,
  type SendEvent,
  type TimerOrigin,
  typeOf,
} from "@gossip-glomers/trace";
import { isFrameAt, isSameLocation } from "../evidence/same-location.ts";
import { pickIfSameSourceLine } from "../evidence/timed-out-calls.ts";
import type { LoggedError } from "../logs/stack-trace.ts";

/**
 * The tolerance for comparing the host's times with the trace's. The two clocks have different origins and
 * round differently.
 */
const ROUNDING_NS: Nanoseconds = 10;

/**
 * Finds the request whose error reply arrived just as the node raised an error with the same text. If several
 * match, as when all peers refuse a request, they must all come from the same source line.
 */
export function findRefusedCall(
  run: Run,
  node: string,
  error: LoggedError,
  errorAt: Nanoseconds,
): SendEvent | undefined {
  const messageIndex = MessageIndex.of(run);
  const isRepeated = (reply: SendEvent): boolean => {
    const text = typeOf(reply) === "error" && bodyField(reply, "text");
    return typeof text === "string" && text !== "" && error.message.includes(text);
  };
  const calls = messageIndex
    .deliveriesTo(node)
    .filter(({ message, position }) => messageIndex.timeAt(position) === errorAt && isRepeated(message))
    .flatMap(({ message }) => messageIndex.requestOf(message) ?? [])
    // Skip the request if the error was raised on a different line. In that case the node caught the error
    // and raised it again, for example with `panic(err)`.
    .filter(({ source }) => error.frame === null || isFrameAt(error.frame, source));
  return pickIfSameSourceLine(calls);
}

/**
 * Finds the RPC that crashed the node by timing out. The request must come from the code that set the timer,
 * and must still be unanswered when the node exits.
 */
export function findTimedOutCall(
  run: Run,
  node: string,
  { age, lines }: TimerOrigin,
  exitAt: Nanoseconds,
): SendEvent | undefined {
  const messageIndex = MessageIndex.of(run);
  const isOnStack = ({ source }: SendEvent) => lines.some((location) => isSameLocation(location, source));
  // Several requests match if the node sent them in a loop over its peers. Take the first request, because
  // its timer fires first.
  return messageIndex
    .sentBy(node)
    .filter((call) => Math.abs(exitAt - age - call.at) <= ROUNDING_NS && isOnStack(call))
    .find((call) => messageIndex.isRequest(call) && !hasReturned(findOutcome(run, call, exitAt)));
}
