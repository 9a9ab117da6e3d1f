/** Recognises that all messages with the value to a node were lost, and looks at why the sender stopped trying. */
import { bodyField, groupBy, type Run, typeOf } from "@gossip-glomers/checkers";
import { type DropReason, type Nanoseconds, printExactJson, type SendEvent } from "@gossip-glomers/history";
import { isBetweenNodes } from "../../evidence/journal.ts";
import type { Spread, ValueFlow } from "../../evidence/value-flow.ts";
import type { Claim } from "../../wording/claim.ts";
import { type Phrase, phrase } from "../../wording/phrase.ts";
import type { MissingValue } from "../missing-value.ts";
import { carrierStep } from "../missing-value-steps.ts";
import { explainKill } from "./killed.ts";
import type { MissingValueCause } from "./missing-value-cause.ts";

/** All messages with one value from one node to another. None of them arrived. */
interface FailedLink {
  readonly first: SendEvent;
  readonly last: SendEvent;
  readonly attempts: readonly SendEvent[];
}

/** The story shows the last attempt on this many further links. */
const MAX_OTHER_LINKS = 3;

/** A sender has given up on a peer if it sends this many messages to other nodes, and none to that peer. */
const MIN_MESSAGES_TO_OTHERS = 10;

/** To find a fixed limit on retries, the attempts for this many missing values are counted. */
const MAX_COMPARED_VALUES = 10;

/** Fewer links may have the same number of attempts by chance. */
const MIN_LINKS_WITH_SAME_COUNT = 3;

/** A sender that is killed within this time of a lost message may have been about to send it again. */
const MAX_RETRY_DELAY_NS: Nanoseconds = 1e9;

export function explainLostMessages(missing: MissingValue): MissingValueCause | undefined {
  const { flow, spread, value, lackingNodes } = missing;
  const { run, journal } = flow;
  const [link, ...otherLinks] = listFailedLinks(run, spread).filter(({ last }) =>
    lackingNodes.includes(last.dest),
  );
  if (link === undefined) return undefined;

  const { first, last, attempts } = link;
  const { src: from, dest: to } = last;
  const site = { kind: "network", from, to } as const;
  const steps = otherLinks.slice(0, MAX_OTHER_LINKS).map((other) => carrierStep(missing, other.last));
  // `isFinal` lets the claim add that the sender never tried again.
  const describeLoss = ({ isFinal }: { isFinal: boolean }): Claim => ({
    kind: "value-messages-lost",
    from,
    to,
    value,
    isCertain: spread.isCertain,
    attemptCount: attempts.length,
    reason: findCommonDropReason(run, attempts),
    isFinal,
    messages: first === last ? [last.id] : [first.id, last.id],
  });

  const kill = explainKill(
    flow,
    from,
    journal.sendPosition(last),
    journal.positionAt(last.at + MAX_RETRY_DELAY_NS),
  );
  if (kill !== undefined)
    return { ...kill, site, claims: [describeLoss({ isFinal: false }), ...kill.claims] };

  // Unless all carriers are known, the sender may have tried again in a form that is not visible.
  const areAllAttemptsKnown = spread.listsAllCarriersTo([to]);
  const laterMessages = journal
    .sentBy(from)
    .filter((message) => message.id > last.id && isBetweenNodes(message));
  const hasGivenUpOnPeer =
    laterMessages.length >= MIN_MESSAGES_TO_OTHERS && laterMessages.every(({ dest }) => dest !== to);
  if (areAllAttemptsKnown && hasGivenUpOnPeer) {
    const stopped: Claim = { kind: "stopped-sending-to-peer", from, to, messages: [last.id] };
    const advice = phrase("advice-peer-considered-down", { to });
    return { site, claims: [describeLoss({ isFinal: false }), stopped], advice, rootCause: last, steps };
  }

  const reuse = attempts.length === 1 ? findReuseOfMsgId(flow, last) : undefined;
  if (reuse !== undefined) {
    const msgId = Number(bodyField(last, "msg_id"));
    const reused: Claim = { kind: "msg-id-reused", node: from, msgId, messages: [last.id, reuse.id] };
    const advice = phrase("advice-unique-msg-ids");
    return {
      site,
      claims: [describeLoss({ isFinal: areAllAttemptsKnown }), reused],
      advice,
      rootCause: reuse,
      steps,
    };
  }

  const advice = chooseRetryAdvice(missing, link, laterMessages);
  return { site, claims: [describeLoss({ isFinal: areAllAttemptsKnown })], advice, rootCause: last, steps };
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
 * Finds the next request with the msg_id of a lost one. A table of pending requests by msg_id keeps only the
 * later of the two. That matters only if the node has such a table, so it must have resent one of them.
 */
function findReuseOfMsgId(flow: ValueFlow, lost: SendEvent): SendEvent | undefined {
  const msgId = bodyField(lost, "msg_id");
  if (typeof msgId !== "number") return undefined;
  const { journal } = flow;
  const withSameId = journal
    .sentBy(lost.src)
    .filter((message) => message.id > lost.id && bodyField(message, "msg_id") === msgId)
    .filter((message) => typeOf(message) === typeOf(lost) && isBetweenNodes(message))
    .filter((message) => printExactJson(message.body) !== printExactJson(lost.body));
  const [reuse] = withSameId;
  if (reuse === undefined) return undefined;
  // A restarted node counts its msg_ids from the start again.
  if (explainKill(flow, lost.src, journal.sendPosition(lost), journal.sendPosition(reuse))) return undefined;
  const attempts = withSameId.map(({ dest, body }) => `${dest} ${printExactJson(body)}`);
  return new Set(attempts).size < attempts.length ? reuse : undefined;
}

function findCommonDropReason(run: Run, messages: readonly SendEvent[]): DropReason | null {
  const [reason = null, ...otherReasons] = messages.map(({ id }) => run.drops.get(id)?.reason ?? null);
  return otherReasons.every((other) => other === reason) ? reason : null;
}

/** @param laterMessages what the sender sent to any peer after its last attempt */
function chooseRetryAdvice(
  missing: MissingValue,
  { last, attempts }: FailedLink,
  laterMessages: readonly SendEvent[],
): Phrase | undefined {
  const { flow, spread } = missing;
  if (attempts.length === 1) {
    // A request of another type may belong to an anti-entropy protocol, which would be the other way to fix it.
    const hasSync = laterMessages.some(
      (message) => typeOf(message) !== typeOf(last) && flow.journal.requestOf(message) === undefined,
    );
    return phrase("advice-resend", { hasSync });
  }
  if (spread.listsAllCarriersTo([last.dest]) && alwaysStopsAfter(missing, attempts.length))
    return phrase("advice-gives-up-retrying", { count: attempts.length });
  return undefined;
}

function alwaysStopsAfter({ flow, missingSpreads }: MissingValue, attemptCount: number): boolean {
  const links = missingSpreads
    .slice(0, MAX_COMPARED_VALUES)
    .flatMap((spread) => listFailedLinks(flow.run, spread));
  return (
    links.length >= MIN_LINKS_WITH_SAME_COUNT &&
    links.every(({ attempts }) => attempts.length === attemptCount)
  );
}
