/**
 * The last stage of the final phase: a node is asked again for each type of request that it has stopped answering.
 *
 * These requests only test whether the node replies. No read follows them, so a workload's checker would take an
 * add among them for lost. They therefore have a function of their own, and all other checkers judge the run up to
 * the first of them.
 */
import {
  type CallOutcome,
  clientRequests,
  exchangeOf,
  findOutcome,
  type Operation,
  type Run,
  typeOf,
} from "@gossip-glomers/history";
import type { OfficialPart } from "./official-part.ts";

/** The function of these operations. Their value is the body of the request. */
export const ASK_AGAIN = "ask-again";

export function isAskedAgain({ f, final }: Pick<Operation, "f" | "final">): boolean {
  return f === ASK_AGAIN && final === true;
}

/** Returns the part of a run before any node was asked again, or undefined if none was. */
export function selectPartBeforeAskingAgain(run: Run): OfficialPart | undefined {
  const first = run.history.find(isAskedAgain);
  if (first === undefined) return undefined;
  const position = run.events.findIndex((event) => event.kind === "op" && isAskedAgain(event.op));
  return {
    events: run.events.slice(0, position),
    history: run.history.slice(0, run.history.indexOf(first)),
    end: first.time,
  };
}

/**
 * Whether a node that was asked again in vain is only slow. It is if it has answered all earlier requests of that
 * type after all, or has sent a late reply since it was asked again, as a node does that works through a backlog.
 *
 * @param invocation - the first attempt
 */
export function isOnlySlow(run: Run, invocation: Operation): boolean {
  const { request: asked } = exchangeOf(run, invocation.index);
  if (asked === undefined) return false;
  const requests = clientRequests(run)
    .map(({ request }) => request)
    .filter((request) => request.dest === asked.dest && typeOf(request) === typeOf(asked));
  const earlierOutcomes = requests.filter(({ id }) => id < asked.id).map((each) => findOutcome(run, each));
  if (earlierOutcomes.every(mayHaveReply)) return true;

  // A reply to a client that has been replaced is recorded as a fault, and any other as a message.
  const hasRepliedToReplacedClient = run.nodeFaults.some(
    ({ node, at, fault }) => node === asked.dest && at >= asked.at && fault.fault === "late-reply",
  );
  const hasRepliedLate = requests.some((request) => {
    const { reply } = findOutcome(run, request);
    return reply !== undefined && reply.id > asked.id;
  });
  return hasRepliedToReplacedClient || hasRepliedLate;
}

function mayHaveReply({ kind, reply }: CallOutcome): boolean {
  return reply !== undefined || kind === "late" || kind === "possibly-late";
}
