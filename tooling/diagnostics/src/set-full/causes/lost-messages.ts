/**
 * Recognises that the network lost every message that would have brought the value to a node.
 *
 *     n1 → n0   gossip   values [5]   (lost in a partition)
 *     (the partition heals, but n1 does not send 5 again)
 *     n0 → c2   read_ok  messages [1, 2]
 *
 * Lost messages are normal, so the bug is that the sender stopped trying. The advice depends on why it did:
 * it was killed, its retry was replaced by another, it has a limit on attempts, or it never retries at all.
 */
import { bodyField, groupBy, type Run, typeOf } from "@gossip-glomers/checkers";
import { type Nanoseconds, printExactJson, type SendEvent } from "@gossip-glomers/history";
import { findCommonDropReason } from "../../causes/drop-reason.ts";
import { isBetweenNodes, type Journal } from "../../evidence/journal.ts";
import type { Spread, ValueFlow } from "../../evidence/value-flow.ts";
import type { Claim } from "../../wording/claim.ts";
import { type Phrase, phrase } from "../../wording/phrase.ts";
import type { MissingValue } from "../missing-value.ts";
import { carrierStep } from "../missing-value-steps.ts";
import { explainKill } from "./killed.ts";
import type { CauseWithoutSite, MissingValueCause } from "./missing-value-cause.ts";

/** All messages with one value from one node to another. None of them arrived. */
interface FailedLink {
  readonly first: SendEvent;
  readonly last: SendEvent;
  readonly attempts: readonly SendEvent[];
}

/** A story has room for few steps, so it shows the last attempt on only this many further links. */
const MAX_OTHER_LINKS = 3;

/** A limit on attempts applies to every value, so a sample of this many missing values shows it. */
const MAX_COMPARED_VALUES = 10;

/** Fewer links may have the same number of attempts by chance. */
const MIN_LINKS_WITH_SAME_COUNT = 3;

/** A sender that is killed within this time of a lost message may have been about to send it again. */
const MAX_RETRY_DELAY_NS: Nanoseconds = 1e9;

export function explainLostMessages(missing: MissingValue): MissingValueCause | undefined {
  const { flow, spread, lackingNodes } = missing;
  const { run, journal } = flow;
  const toLackingNodes = listFailedLinks(run, spread).filter(({ last }) => lackingNodes.includes(last.dest));
  const [link, ...otherLinks] = toLackingNodes;
  if (link === undefined) return undefined;
  const { last } = link;
  const site = { kind: "network", from: last.src, to: last.dest } as const;

  const retryDeadline = journal.positionAt(last.at + MAX_RETRY_DELAY_NS);
  const kill = explainKill(flow, last.src, journal.sendPosition(last), retryDeadline);
  if (kill !== undefined) {
    return { ...kill, site, claims: [describeLoss(missing, link, { isFinal: false }), ...kill.claims] };
  }

  // Unless all carriers are known, the sender may have tried again in a form that is not visible.
  const loss = describeLoss(missing, link, { isFinal: spread.listsAllCarriersTo([last.dest]) });
  const steps = otherLinks.slice(0, MAX_OTHER_LINKS).map((other) => carrierStep(missing, other.last));
  const reuse = explainReusedMsgId(flow, link);
  if (reuse !== undefined) return { ...reuse, site, claims: [loss, ...reuse.claims], steps };
  return { site, claims: [loss], advice: chooseRetryAdvice(missing, link), rootCause: last, steps };
}

/** With `isFinal`, the claim adds that the sender never tried again. */
function describeLoss(
  { flow, spread, value }: MissingValue,
  { first, last, attempts }: FailedLink,
  { isFinal }: { isFinal: boolean },
): Claim {
  return {
    kind: "value-messages-lost",
    from: last.src,
    to: last.dest,
    value,
    isCertain: spread.isCertain,
    attemptCount: attempts.length,
    reason: findCommonDropReason(flow.run, attempts),
    isFinal,
    messages: first === last ? [last.id] : [first.id, last.id],
  };
}

/** The links to nodes that no message with the value reached, in the order of the first attempt. */
export function listFailedLinks(run: Run, { messages }: Spread): readonly FailedLink[] {
  const isLost = ({ id }: SendEvent) => run.drops.has(id) && !run.deliveries.has(id);
  const reachedNodes = new Set(messages.filter((message) => !isLost(message)).map(({ dest }) => dest));

  const links: FailedLink[] = [];
  for (const attempts of groupBy(messages, ({ src, dest }) => `${src} ${dest}`).values()) {
    const first = attempts[0];
    const last = attempts.at(-1);
    if (first === undefined || last === undefined || reachedNodes.has(last.dest)) continue;
    links.push({ first, last, attempts });
  }
  return links;
}

/**
 * Recognises a request that was never retried because the next one got the same msg_id. A table of pending
 * requests by msg_id keeps only the later of the two.
 *
 *     n2 → n1   gossip   values [2], msg_id 1   (lost)
 *     n2 → n1   gossip   values [3], msg_id 1   (lost)
 *     n2 → n1   gossip   values [3], msg_id 1
 */
function explainReusedMsgId(
  flow: ValueFlow,
  { last: lost, attempts }: FailedLink,
): CauseWithoutSite | undefined {
  const { journal } = flow;
  const msgId = bodyField(lost, "msg_id");
  if (attempts.length > 1 || typeof msgId !== "number") return undefined;
  const withSameId = listLaterMessages(journal, lost)
    .filter((message) => bodyField(message, "msg_id") === msgId && typeOf(message) === typeOf(lost))
    .filter((message) => printExactJson(message.body) !== printExactJson(lost.body));
  const [reuse] = withSameId;
  // Only a node that retries has such a table.
  if (reuse === undefined || !containsRetry(withSameId)) return undefined;

  // A restarted node counts its msg_ids from the start again.
  const kill = explainKill(flow, lost.src, journal.sendPosition(lost), journal.sendPosition(reuse));
  if (kill !== undefined) return undefined;
  return {
    claims: [{ kind: "msg-id-reused", node: lost.src, msgId, messages: [lost.id, reuse.id] }],
    advice: phrase("advice-unique-msg-ids"),
    rootCause: reuse,
  };
}

/** Lists what the sender of a message sent to any peer after it. */
function listLaterMessages(journal: Journal, { id, src }: SendEvent): readonly SendEvent[] {
  return journal.sentBy(src).filter((message) => message.id > id && isBetweenNodes(message));
}

/** Whether two of the messages have the same receiver and body. */
function containsRetry(messages: readonly SendEvent[]): boolean {
  const distinct = new Set(messages.map(({ dest, body }) => `${dest} ${printExactJson(body)}`));
  return distinct.size < messages.length;
}

function chooseRetryAdvice(missing: MissingValue, { last, attempts }: FailedLink): Phrase | undefined {
  const { flow, spread } = missing;
  if (attempts.length === 1)
    return phrase("advice-resend", { hasSync: mayRunAntiEntropy(flow.journal, last) });
  const hasLimit = spread.listsAllCarriersTo([last.dest]) && alwaysStopsAfter(missing, attempts.length);
  return hasLimit ? phrase("advice-gives-up-retrying", { count: attempts.length }) : undefined;
}

/**
 * Whether the sender of a lost message later sent requests of another type, which may be meant to fill gaps.
 */
function mayRunAntiEntropy(journal: Journal, lost: SendEvent): boolean {
  const requests = listLaterMessages(journal, lost).filter(
    (message) => journal.requestOf(message) === undefined,
  );
  return requests.some((request) => typeOf(request) !== typeOf(lost));
}

/** Whether every failed link of the missing values has the same number of attempts. */
function alwaysStopsAfter({ flow, missingSpreads }: MissingValue, attemptCount: number): boolean {
  const links = missingSpreads
    .slice(0, MAX_COMPARED_VALUES)
    .flatMap((spread) => listFailedLinks(flow.run, spread));
  return (
    links.length >= MIN_LINKS_WITH_SAME_COUNT &&
    links.every(({ attempts }) => attempts.length === attemptCount)
  );
}
