/**
 * At the end of the final phase, clients retry ("ask again") each request type that timed out or got an
 * error.
 *
 * These retries only test how the node replies. No read follows them, so a workload's checker would report a
 * retried add as lost. They therefore use a separate `f`, and all other checkers judge only the part of the
 * run before the first retry.
 */
import {
  bodyField,
  clientRequests,
  exchangeOf,
  findOutcome,
  mayHaveReply,
  type Nanoseconds,
  type Operation,
  type Run,
  type SendEvent,
  typeOf,
} from "@gossip-glomers/trace";
import type { OfficialPart } from "./official-part.ts";

/** The `f` of a retry operation. The operation's value is the request body. */
export const ASK_AGAIN = "ask-again";

/**
 * Matches the line that `@gossip-glomers/protocol` logs when it drops a reply because the client has timed
 * out. The reply leaves no other trace. engine/test/dropped-reply.test.ts tests this against the real
 * library.
 */
const WITHHELD_REPLY = /Dropped the reply to \S+ \(msg_id (?<msgId>\d+)\) from (?<client>\S+) after /;

export function isAskedAgain({ f, final }: Pick<Operation, "f" | "final">): boolean {
  return f === ASK_AGAIN && final === true;
}

/** Returns the part of a run before the first `ask-again` retry, or undefined if there was no retry. */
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
 * Whether a node that did not answer a retry is slow rather than stuck. The node is slow if it eventually
 * answered all earlier requests of that type, and needed at least `patience` for one of them. It is also slow
 * if it sent a late reply after the retry, because that suggests a backlog. A reply that the node's library
 * dropped counts as a late reply.
 *
 * @param invocation - the first attempt
 */
export function isOnlySlow(run: Run, invocation: Operation, patience: Nanoseconds): boolean {
  const { request: asked } = exchangeOf(run, invocation.index);
  if (asked === undefined) return false;
  const requests = clientRequests(run)
    .map(({ request }) => request)
    .filter((request) => request.dest === asked.dest && typeOf(request) === typeOf(asked));
  const withheldAt = indexWithheldReplies(run, asked.dest);
  const isServed = (request: SendEvent): boolean =>
    withheldAt.has(identifyRequest(request)) || mayHaveReply(findOutcome(run, request));
  const mayHaveOutlastedPatience = (request: SendEvent): boolean => {
    const repliedAt = withheldAt.get(identifyRequest(request)) ?? findOutcome(run, request).reply?.at;
    return repliedAt === undefined || repliedAt - request.at >= patience;
  };
  const earlier = requests.filter(({ id }) => id < asked.id);
  if (earlier.every(isServed) && earlier.some(mayHaveOutlastedPatience)) return true;
  if ([...withheldAt.values()].some((at) => at >= asked.at)) return true;

  // Look for late replies in two places. The trace records a late reply as a fault if the client was already
  // replaced, and otherwise as an ordinary message.
  const hasRepliedToReplacedClient = run.nodeFaults.some(
    ({ node, at, fault }) => node === asked.dest && at >= asked.at && fault.fault === "late-reply",
  );
  const hasRepliedLate = requests.some((request) => {
    const outcome = findOutcome(run, request);
    return mayHaveReply(outcome) && outcome.reply !== undefined && outcome.reply.id > asked.id;
  });
  return hasRepliedToReplacedClient || hasRepliedLate;
}

/**
 * Returns when the node's library dropped each reply. The map is keyed by the request's client and `msg_id`.
 */
function indexWithheldReplies(run: Run, node: string): ReadonlyMap<string, Nanoseconds> {
  const times = new Map<string, Nanoseconds>();
  for (const { line, at } of run.logs.get(node) ?? []) {
    const request = WITHHELD_REPLY.exec(line)?.groups;
    if (request !== undefined) times.set(`${request.client} ${request.msgId}`, at);
  }
  return times;
}

function identifyRequest(request: SendEvent): string {
  return `${request.src} ${String(bodyField(request, "msg_id"))}`;
}
