/**
 * Recognises a type of request that is never answered. Its handler is missing, or does not send its reply.
 *
 *     c1 → n0   add      (answered, as is every add)
 *     c1 → n0   read     (times out, as does every read)
 *
 * This applies only if no node answered that type, because all nodes run the same program. We also require a
 * reply to another type, as proof that the nodes can reply.
 */

import {
  type ClientRequest,
  clientRequests,
  isClient,
  Journal,
  perRun,
  type Run,
  type SendEvent,
  typeOf,
} from "@gossip-glomers/trace";
import type { HeadlinePhrase } from "../wording/headline.ts";
import { phrase } from "../wording/phrase.ts";
import { hasUnusableReply } from "./unanswered-requests.ts";

/** Blame a request type only after this many timeouts. One could be a coincidence. */
const MIN_REQUESTS_OF_TYPE = 2;

/** Returns a headline if no request of this type was ever answered, and otherwise null. */
export function findTypePattern(run: Run, { node, request }: ClientRequest): HeadlinePhrase | null {
  const type = typeOf(request);
  const tally = tallyRequests(run).get(type);
  if (tally === undefined || tally.answered > 0) return null;
  return findOnlyUnansweredType(run, type, tally) ?? findOnlyInitAnswered(run, node, type);
}

/**
 * Whether this request type was never answered, although the node kept answering other types. A busy machine
 * cannot explain that, because it delays all types alike.
 */
export function isTypeNeverAnswered(run: Run, request: SendEvent): boolean {
  const type = typeOf(request);
  const tally = tallyRequests(run).get(type);
  if (tally?.answered !== 0 || findOnlyUnansweredType(run, type, tally) === null) return false;
  const requests = clientRequests(run).filter(({ node }) => node === request.dest);
  const first = requests.findIndex((other) => typeOf(other.request) === type);
  return requests.slice(first).some(({ reply }) => reply !== undefined);
}

/** Detects that one request type timed out, while another type was always answered. */
function findOnlyUnansweredType(run: Run, type: string, tally: Tally): HeadlinePhrase | null {
  if (tally.timedOut < MIN_REQUESTS_OF_TYPE) return null;
  const otherTypes = [...tallyRequests(run)].filter(([name]) => name !== type && name !== "init");
  const workingTypes = otherTypes.filter(([, { answered }]) => answered > 0);
  // If an otherwise working type also times out, the hang is not specific to one type.
  if (workingTypes.some(([, { timedOut }]) => timedOut > 0)) return null;
  // The headline names one type that does work, for contrast.
  const [answeredType] = workingTypes.at(-1) ?? [];
  if (answeredType === undefined) return null;
  return phrase("type-never-answered", { request: type, answered: answeredType });
}

/**
 * Recognises a node that replied to `init` and to nothing else. This covers echo and unique-ids, which have
 * no second request type to compare with, and nodes written for a different workload.
 */
function findOnlyInitAnswered(run: Run, node: string, type: string): HeadlinePhrase | null {
  const replies = Journal.of(run)
    .sentBy(node)
    .filter(({ dest }) => isClient(dest));
  if (replies.length === 0 || replies.some((reply) => typeOf(reply) !== "init_ok")) return null;
  return phrase("replied-only-to-init", { node, type });
}

interface Tally {
  answered: number;
  timedOut: number;
}

/** Counts the clients' requests by type, in the order in which the types first occur. */
const tallyRequests = perRun((run: Run): ReadonlyMap<string, Tally> => {
  const tallies = new Map<string, Tally>();
  for (const request of clientRequests(run)) {
    const type = typeOf(request.request);
    const tally = tallies.get(type) ?? { answered: 0, timedOut: 0 };
    if (request.reply !== undefined || hasUnusableReply(run, request)) tally.answered++;
    else if (request.hasTimedOut) tally.timedOut++;
    tallies.set(type, tally);
  }
  return tallies;
});
