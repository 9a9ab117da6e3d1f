/**
 * Recognises a node that makes one copy of a request for each peer, but sends them all to the same one.
 * Typically each copy is sent by a goroutine or callback that reads the loop's variable after the loop ended.
 *
 *     n0 → n3   gossip   values [5]     (meant for n1)
 *     n0 → n3   gossip   values [5]     (meant for n2)
 *     n0 → n3   gossip   values [5]
 *
 * A follower also sends nearly everything to one node, and a retry is also a copy. So most of the requests
 * must come in bursts of copies, and a burst must be no longer than a loop over the nodes.
 */
import { getOrAdd, groupBy, perRun, type Run, typeOf } from "@gossip-glomers/checkers";
import type { Nanoseconds, SendEvent } from "@gossip-glomers/history";
import { isBetweenNodes, Journal } from "../../evidence/journal.ts";
import { fingerprintMessage } from "../../evidence/message-body.ts";
import { ValueFlow } from "../../evidence/value-flow.ts";
import type { Claim } from "../../wording/claim.ts";
import { phrase } from "../../wording/phrase.ts";
import type { MissingValue } from "../missing-value.ts";
import type { CauseWithoutSite } from "./missing-value-cause.ts";

/** One node's requests of one type, nearly all of which go to the same node. */
interface Misdirection {
  readonly sender: string;
  readonly type: string;
  readonly favourite: string;
  readonly requestCount: number;
  readonly toFavouriteCount: number;
  /** Each has two or more copies of one request. */
  readonly bursts: readonly (readonly SendEvent[])[];
}

/** It is below 1, because a task that starts before the loop goes on still finds the right destination. */
const MIN_SHARE_TO_FAVOURITE = 0.8;

/** Fewer bursts may be equal requests that happen to be sent together. */
const MIN_BURSTS = 3;

/** Copies in a burst follow each other within this time. A retry waits longer for its reply. */
const MAX_BURST_GAP_NS: Nanoseconds = 2e7;

/** @param suspects the nodes whose requests should have moved the value, the most likely first */
export function explainMisdirectedCopies(
  { flow, request }: MissingValue,
  suspects: readonly string[],
): CauseWithoutSite | undefined {
  const all = listMisdirections(flow.run);
  const [found] = suspects.flatMap((suspect) => all.filter(({ sender }) => sender === suspect));
  // A burst from before the client's request has nothing to do with this value.
  const [first, second] = found?.bursts.find(([copy]) => (copy?.id ?? 0) > (request?.id ?? 0)) ?? [];
  if (found === undefined || first === undefined || second === undefined) return undefined;

  const { type, favourite } = found;
  const alike = all.filter((other) => other.type === type && other.favourite === favourite);
  const claim: Claim = {
    kind: "copies-sent-to-one-node",
    senders: alike.map(({ sender }) => sender),
    type,
    to: favourite,
    count: alike.reduce((sum, { toFavouriteCount }) => sum + toFavouriteCount, 0),
    total: alike.reduce((sum, { requestCount }) => sum + requestCount, 0),
    toItselfCount: alike.find(({ sender }) => sender === favourite)?.toFavouriteCount ?? 0,
    messages: [first.id, second.id],
  };
  return { claims: [claim], advice: phrase("advice-shared-destination"), rootCause: second };
}

const listMisdirections = perRun((run): readonly Misdirection[] => {
  const journal = Journal.of(run);
  const misdirections: Misdirection[] = [];
  for (const sender of ValueFlow.of(run).nodes) {
    const requests = journal
      .sentBy(sender)
      .filter((message) => isBetweenNodes(message) && journal.requestOf(message) === undefined);
    for (const [type, ofType] of groupBy(requests, typeOf)) {
      const misdirection = findMisdirection(run, sender, type, ofType);
      if (misdirection !== undefined) misdirections.push(misdirection);
    }
  }
  return misdirections;
});

function findMisdirection(
  run: Run,
  sender: string,
  type: string,
  requests: readonly SendEvent[],
): Misdirection | undefined {
  const nodeCount = ValueFlow.of(run).nodes.length;
  for (const [favourite, toFavourite] of groupBy(requests, ({ dest }) => dest)) {
    if (toFavourite.length < MIN_SHARE_TO_FAVOURITE * requests.length) continue;
    const bursts = groupCopies(toFavourite).filter(({ length }) => length > 1 && length <= nodeCount);
    const isHabit = bursts.length >= MIN_BURSTS && bursts.flat().length > toFavourite.length / 2;
    if (!isHabit) continue;
    const toFavouriteCount = toFavourite.length;
    return { sender, type, favourite, requestCount: requests.length, toFavouriteCount, bursts };
  }
  return undefined;
}

/** Groups equal requests that follow each other closely, in the order in which the groups begin. */
function groupCopies(requests: readonly SendEvent[]): readonly (readonly SendEvent[])[] {
  const groups: SendEvent[][] = [];
  const openGroups = new Map<string, SendEvent[]>();
  for (const request of requests) {
    const fingerprint = fingerprintMessage(request);
    const previous = openGroups.get(fingerprint)?.at(-1);
    if (previous !== undefined && request.at - previous.at > MAX_BURST_GAP_NS) openGroups.delete(fingerprint);
    const group = getOrAdd(openGroups, fingerprint, (): SendEvent[] => []);
    if (group.length === 0) groups.push(group);
    group.push(request);
  }
  return groups;
}
