/**
 * Finds the RPCs that a logged timeout may refer to. The error has no stack trace, and names only the
 * request's type and receiver.
 */
import {
  findDisturbance,
  findOutcome,
  hasReturned,
  isIgnored,
  type LogEvent,
  MessageIndex,
  type Run,
  type SendEvent,
  typeOf,
} from "@gossip-glomers/trace";
import { isSameLocation } from "./same-location.ts";

/**
 * Returns the first RPC that could have caused a logged timeout. Returns undefined if the candidates do not
 * share one source line.
 */
export function findUnreturnedCall(run: Run, log: LogEvent): SendEvent | undefined {
  return pickIfSameSourceLine(listUnreturnedCalls(run, log));
}

/**
 * Whether a logged timeout happened because a fault dropped or delayed the RPC or its reply. We do not blame
 * the fault if any receiver ignored an RPC of the same type.
 */
export function isTimeoutUnderFault(run: Run, log: LogEvent): boolean {
  const messageIndex = MessageIndex.of(run);
  const isLostOrDelayed = (message: SendEvent | undefined): boolean => {
    const disturbance = message && findDisturbance(run, message);
    return disturbance !== undefined && disturbance.kind !== "repeated";
  };
  const affectedCall = listUnreturnedCalls(run, log).find(
    (call) => isLostOrDelayed(call) || isLostOrDelayed(messageIndex.replyTo(call)),
  );
  if (affectedCall === undefined) return false;
  return !messageIndex
    .sentBy(log.node)
    .some((call) => typeOf(call) === typeOf(affectedCall) && isIgnored(run, call));
}

function listUnreturnedCalls(run: Run, { node, at, thrown }: LogEvent): readonly SendEvent[] {
  if (thrown?.timedOutCall === undefined) return [];
  const { type, dest } = thrown.timedOutCall;
  const messageIndex = MessageIndex.of(run);
  return messageIndex
    .sentBy(node)
    .filter(
      (call) => call.at < at && call.dest === dest && typeOf(call) === type && messageIndex.isRequest(call),
    )
    .filter((call) => !hasReturned(findOutcome(run, call, at)));
}

/** Returns the first call if all the calls were sent from the same source line. */
export function pickIfSameSourceLine([first, ...others]: readonly SendEvent[]): SendEvent | undefined {
  const isSameLine = ({ source }: SendEvent) => isSameLocation(source, first?.source);
  return others.every(isSameLine) ? first : undefined;
}
