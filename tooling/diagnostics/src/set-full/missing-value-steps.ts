/** The nodes' side of a story about a missing value: the route that it took, and where it was dropped. */
import { typeOf } from "@gossip-glomers/checkers";
import { type ExactJson, isExactList, isExactRecord, type SendEvent } from "@gossip-glomers/history";
import { isBetweenNodes, type TracePosition } from "../evidence/journal.ts";
import { mentions } from "../evidence/message-body.ts";
import type { ValueFlow } from "../evidence/value-flow.ts";
import { allFaultSteps } from "../steps/fault-steps.ts";
import { appendDeliveryOutcome, quotedStep } from "../steps/quoted-steps.ts";
import { messageStep, replyStep } from "../steps/steps.ts";
import type { Step } from "../story.ts";
import { excerptBody, hasShortBody } from "../wording/body-excerpt.ts";
import { bodyValue, type Phrase, phrase } from "../wording/phrase.ts";
import type { MissingValueCause } from "./causes/missing-value-cause.ts";
import { findFirstReadWithout, findProcessedPosition, type MissingValue } from "./missing-value.ts";

/** In a larger cluster, a story shows only the route to the node that dropped the value. */
const MAX_NODES_FOR_ALL_ROUTES = 7;

/** Returns the most important steps first, because a story has room for only a few. */
export function missingValueSteps(missing: MissingValue, cause: MissingValueCause): readonly Step[] {
  const { flow, arrivals, request } = missing;
  const { site, claims, rootCause, steps: ownSteps = [] } = cause;
  const steps = [...ownSteps];

  for (const id of claims.flatMap(({ messages = [] }) => messages)) {
    const message = flow.run.messages.get(id);
    // The client's request has a step already.
    if (message === undefined || message === request) continue;
    steps.push(carrierStep(missing, message, { quotesBody: site.kind === "node" }));
  }

  const hasRootCause = rootCause !== undefined || ownSteps.some(({ isGuilty }) => isGuilty);
  if (site.kind === "node")
    steps.push(...readWithoutValueSteps(missing, site.node, { isRootCause: !hasRootCause }));
  if (site.kind === "sender" && !hasRootCause) steps.push(...omissionSteps(missing, site.from, site.to));

  steps.push(...routeSteps(missing, site.kind === "node" ? site.node : site.from));
  if (site.kind === "network" || site.kind === "unknown") steps.push(...recoverySteps(missing, site.to));
  if (flow.nodes.length <= MAX_NODES_FOR_ALL_ROUTES) {
    for (const message of arrivals.values()) steps.push(carrierStep(missing, message));
  }

  if (rootCause === undefined) return steps;
  return steps.map((step) => (step.message === rootCause.id ? { ...step, isGuilty: true } : step));
}

/**
 * `n1 tells n0`. If the message is not certain to carry the value, the step claims only that it contains the
 * number: `n1 sends n0 "gossip" with 5 in it`. A message without the value is quoted.
 *
 * Set `quotesBody` for a mistake inside the receiver, which may depend on the rest of the message.
 */
export function carrierStep(
  { flow, spread, value }: MissingValue,
  message: SendEvent,
  { quotesBody = false }: { quotesBody?: boolean } = {},
): Step {
  const { run } = flow;
  if (!spread.messages.includes(message)) return quotedStep(run, message);
  const carries = spread.isCertain
    ? describeCarrier(message, quotesBody)
    : describePossibleCarrier(message, value);
  return messageStep(run, message, {
    phrase: appendDeliveryOutcome(run, message.id, carries),
    ...(spread.isCertain && run.deliveries.has(message.id) ? { gives: [message.dest] } : {}),
  });
}

function describeCarrier(message: SendEvent, quotesBody: boolean): Phrase {
  const link = { from: message.src, to: message.dest };
  if (!quotesBody || !hasShortBody(message)) return phrase("step-carries-value", link);
  return phrase("step-carries-value-in-body", { ...link, body: excerptBody(message) });
}

function describePossibleCarrier(message: SendEvent, value: number): Phrase {
  const part = findInnermostContainer(message.body, value);
  return phrase("step-may-carry-value", {
    from: message.src,
    to: message.dest,
    type: typeOf(message),
    value,
    isString: mentions(message, String(value)),
    part: part === message.body ? null : bodyValue(part),
  });
}

function findInnermostContainer(container: ExactJson, value: number): ExactJson {
  const children = isExactList(container) || isExactRecord(container) ? Object.values(container) : [];
  const inner = children.find((body) => typeof body === "object" && mentions({ body }, value));
  return inner === undefined ? container : findInnermostContainer(inner, value);
}

/** The messages that brought the value from its origin to a node, the last one first. */
function routeSteps(missing: MissingValue, destination: string): readonly Step[] {
  const { arrivals, origin } = missing;
  const steps: Step[] = [];
  let node = destination;
  // The bound on the length guards against a cycle.
  while (node !== origin && steps.length < arrivals.size) {
    const message = arrivals.get(node);
    if (message === undefined) break;
    steps.push(carrierStep(missing, message));
    node = message.src;
  }
  return steps;
}

/** The first read that lacks the value although the node had it. */
function readWithoutValueSteps(
  missing: MissingValue,
  node: string,
  { isRootCause }: { isRootCause: boolean },
): readonly Step[] {
  const read = findFirstReadWithout(missing, node);
  if (read === undefined) return [];
  const step = replyStep(missing.flow.run, read.completion, {
    phrase: phrase("step-read-without", { node, value: missing.value }),
    takes: [node],
    isWrong: true,
  });
  return [isRootCause ? { ...step, isGuilty: true } : step];
}

/** Shows the first message on a link that lacks the value although the sender had it, or that none was sent. */
function omissionSteps(missing: MissingValue, from: string, to: string): readonly Step[] {
  const { flow, spread, value } = missing;
  const since = findProcessedPosition(missing, from);
  const next = flow
    .transmissionsFrom(from)
    .find(({ message, position }) => message.dest === to && position > since);

  if (next === undefined) {
    // The node that lacks the value need not be a neighbour, so it says more to name those that were sent it.
    const receivers = new Set(spread.messages.filter(({ src }) => src === from).map(({ dest }) => dest));
    const sendsOnlyTo = phrase("step-sends-only-to", { from, nodes: [...receivers] });
    return [
      { role: "silence", phrase: sendsOnlyTo, at: flow.journal.timeAt(since), node: from, isGuilty: true },
    ];
  }

  const sendsWithout = phrase("step-sends-without", { from, to, type: typeOf(next.message), value });
  const omission = messageStep(flow.run, next.message, { phrase: sendsWithout, gives: [], isGuilty: true });
  const pull = findPull(flow, next.message, since);
  return pull === undefined ? [omission] : [omission, carrierStep(missing, pull)];
}

/**
 * The peer's message that may have prompted a transmission. If nodes pull values, it can show the mistake, such
 * as a cursor that is already past the value.
 */
function findPull(flow: ValueFlow, transmission: SendEvent, since: TracePosition): SendEvent | undefined {
  const { journal } = flow;
  const request = journal.requestOf(transmission);
  if (request !== undefined) return request;
  const until = journal.sendPosition(transmission);
  const fromPeer = journal
    .deliveriesTo(transmission.src)
    .filter(
      ({ message, position }) => message.src === transmission.dest && since < position && position < until,
    );
  return fromPeer.findLast(({ message }) => !flow.hasCarrierType(message))?.message;
}

/** Shows that a retry would have worked: the network healed, and the node received other messages. */
function recoverySteps({ flow, spread, value, readsAt }: MissingValue, node: string): readonly Step[] {
  const { run, journal } = flow;
  const lostAt = spread.messages.find(({ dest }) => dest === node)?.at ?? 0;
  const healed = allFaultSteps(run).find(({ role, at }) => role === "healed" && at > lostAt);
  const steps = healed === undefined ? [] : [healed];

  const since = healed?.at ?? lostAt;
  const lastReadPosition = readsAt(node).at(-1)?.requestPosition ?? 0;
  const next = journal
    .deliveriesTo(node)
    .find(
      ({ message, position }) =>
        isBetweenNodes(message) && journal.timeAt(position) > since && position < lastReadPosition,
    );
  if (next !== undefined && spread.listsAllCarriersTo([node])) {
    const receivesOthers = phrase("step-receives-other-values", { to: node, value });
    steps.push({ role: "silence", phrase: receivesOthers, at: journal.timeAt(next.position), node });
  }
  return steps;
}
