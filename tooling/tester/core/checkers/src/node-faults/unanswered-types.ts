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
  findOutcome,
  isClient,
  MessageIndex,
  perRun,
  type Run,
  type SendEvent,
  typeOf,
} from "@gossip-glomers/trace";

/** Blame a request type only after this many timeouts. One could be a coincidence. */
const MIN_REQUESTS_OF_TYPE = 2;

/**
 * Whether this request type was never answered, although the node kept answering other types. A busy machine
 * cannot explain that, because it delays all types alike.
 */
export function isTypeNeverAnswered(run: Run, request: SendEvent): boolean {
  const type = typeOf(request);
  if (!isUnansweredType(run, type) || findWorkingType(run, type) === undefined) return false;
  const requests = clientRequests(run).filter(({ node }) => node === request.dest);
  const first = requests.findIndex((other) => typeOf(other.request) === type);
  return requests.slice(first).some(({ reply }) => reply !== undefined);
}

export function isUnansweredType(run: Run, type: string): boolean {
  return tallyRequests(run).get(type)?.answered === 0;
}

/** If requests of `type` time out, while all other working types never do, returns one of these types. */
export function findWorkingType(run: Run, type: string): string | undefined {
  const tallies = tallyRequests(run);
  if ((tallies.get(type)?.timedOut ?? 0) < MIN_REQUESTS_OF_TYPE) return undefined;
  const otherTypes = [...tallies].filter(([name]) => name !== type && name !== "init");
  const workingTypes = otherTypes.filter(([, { answered }]) => answered > 0);
  // If an otherwise working type also times out, the hang is not specific to one type.
  if (workingTypes.some(([, { timedOut }]) => timedOut > 0)) return undefined;
  return workingTypes.at(-1)?.[0];
}

/**
 * Recognises a node that replied to `init` and to nothing else. This covers echo and unique-ids, which have
 * no second request type to compare with, and nodes written for a different workload.
 */
export function hasAnsweredOnlyInit(run: Run, node: string): boolean {
  const sent = MessageIndex.of(run).sentBy(node);
  const isReply = ({ dest }: SendEvent) => isClient(dest);
  return sent.some(isReply) && sent.every((message) => !isReply(message) || typeOf(message) === "init_ok");
}

/** Whether the node sent a late or misaddressed reply. */
export function hasUnusableReply(run: Run, { request }: ClientRequest): boolean {
  const { kind, reply } = findOutcome(run, request);
  return kind === "late" || kind === "possibly-late" || reply !== undefined;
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
