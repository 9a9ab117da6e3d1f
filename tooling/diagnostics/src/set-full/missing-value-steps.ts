/**
 * The nodes' side of a story about a missing value: the route that it took, and where it was dropped. The
 * clients' side is in operation-steps.ts.
 */
import {
  type ExactJson,
  type Fault,
  isClient,
  isExactList,
  isExactRecord,
  isFromPeer,
  listCrashes,
  listOutages,
  type SendEvent,
  typeOf,
} from "@gossip-glomers/history";
import { mentions } from "../evidence/message-body.ts";
import { sortSteps } from "../steps/arrange.ts";
import { drawEnd } from "../steps/fault-steps.ts";
import { appendDeliveryOutcome, quotedStep } from "../steps/quoted-steps.ts";
import { messageStep, replyStep } from "../steps/steps.ts";
import type { Step } from "../story.ts";
import { excerptBody, hasShortBody } from "../wording/body-excerpt.ts";
import { bodyValue, type Phrase, phrase } from "../wording/phrase.ts";
import type { MissingValueCause } from "./causes/missing-value-cause.ts";
import {
  findFirstReadWithout,
  findLastReadWith,
  findProcessedPosition,
  type MissingValue,
  type TracedRead,
} from "./missing-value.ts";

/** In a larger cluster, a story shows only the route to the node that dropped the value. */
const MAX_NODES_FOR_ALL_ROUTES = 7;

/** Returns the most important steps first, because a story has room for only a few. */
export function missingValueSteps(missing: MissingValue, cause: MissingValueCause): readonly Step[] {
  const { site, rootCause } = cause;
  const steps = [
    ...(cause.steps ?? []),
    ...citedMessageSteps(missing, cause),
    ...dropSiteSteps(missing, cause),
    ...routeSteps(missing, site.kind === "node" ? site.node : site.from),
  ];
  if (site.kind === "network" || site.kind === "unknown") steps.push(...recoverySteps(missing, site.to));
  if (missing.flow.nodes.length <= MAX_NODES_FOR_ALL_ROUTES) {
    for (const message of missing.arrivals.values()) steps.push(carrierStep(missing, message));
  }

  if (rootCause === undefined) return steps;
  return steps.map((step) => (step.message === rootCause.id ? { ...step, isGuilty: true } : step));
}

function citedMessageSteps(missing: MissingValue, { claims, site }: MissingValueCause): readonly Step[] {
  const steps: Step[] = [];
  for (const id of claims.flatMap(({ messages = [] }) => messages)) {
    const message = missing.flow.run.messages.get(id);
    // The clients' operations have their steps already.
    if (message === undefined || isClient(message.src)) continue;
    steps.push(carrierStep(missing, message, { quotesBody: site.kind === "node" }));
  }
  return steps;
}

/** Shows the first read or message that lacks the value. It is the root cause unless the cause names one. */
function dropSiteSteps(missing: MissingValue, cause: MissingValueCause): readonly Step[] {
  const { site, rootCause, steps = [] } = cause;
  const hasRootCause = rootCause !== undefined || steps.some(({ isGuilty }) => isGuilty);
  if (site.kind === "node") return readWithoutValueSteps(missing, site.node, { isRootCause: !hasRootCause });
  if (site.kind === "sender" && !hasRootCause) return omissionSteps(missing, site.from, site.to);
  return [];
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

/** Finds the smallest list or object in a body that contains the number, to keep its quotation short. */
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
  if (!isRootCause) return [step];
  const suspect = findGossipBeforeLoss(missing, node, read);
  const suspectSteps = suspect === undefined ? [] : [quotedStep(missing.flow.run, suspect)];
  return [{ ...step, isGuilty: true }, ...suspectSteps];
}

/**
 * Finds the last gossip without the value that a node received between a read with the value and a read
 * without it. If the node replaces its set instead of merging, the reader sees that from this message.
 */
function findGossipBeforeLoss(
  missing: MissingValue,
  node: string,
  readWithout: TracedRead,
): SendEvent | undefined {
  const { flow, spread } = missing;
  const readWith = findLastReadWith(missing, node);
  if (readWith === undefined) return undefined;
  return flow
    .receiptsAt(node)
    .filter(({ position }) => readWith.requestPosition < position && position < readWithout.replyPosition)
    .filter(({ message }) => isFromPeer(message))
    .findLast(({ message, values }) => flow.hasCarrierType(message) && !values.includes(spread.writtenValue))
    ?.message;
}

/**
 * Shows the first message on a link that lacks the value although the sender had it, or that none was sent.
 */
function omissionSteps(missing: MissingValue, from: string, to: string): readonly Step[] {
  const { flow, spread, value } = missing;
  const since = findProcessedPosition(missing, from);
  const next = flow
    .transmissionsFrom(from)
    .find(({ message, position }) => message.dest === to && position > since);
  if (next !== undefined) {
    const sendsWithout = phrase("step-sends-without", { from, to, type: typeOf(next.message), value });
    return [messageStep(flow.run, next.message, { phrase: sendsWithout, gives: [], isGuilty: true })];
  }

  // The node that lacks the value need not be a neighbour, so it says more to name those that were sent it.
  const receivers = new Set(spread.messages.filter(({ src }) => src === from).map(({ dest }) => dest));
  const sendsOnlyTo = phrase("step-sends-only-to", { from, nodes: [...receivers] });
  const { journal } = flow;
  const silence: Step = {
    role: "silence",
    phrase: sendsOnlyTo,
    at: journal.timeAt(since),
    node: from,
    isGuilty: true,
  };
  if (receivers.size > 0) return [silence];

  // The node may have meant to send the value. A JavaScript `Set`, for example, shows as `{}` in its gossip.
  const attempt = journal
    .sentBetween(from, since, Number.POSITIVE_INFINITY)
    .find((message) => message.dest === to && journal.requestOf(message) === undefined);
  return attempt === undefined ? [silence] : [silence, quotedStep(flow.run, attempt)];
}

/** Shows that a retry would have worked: the network healed, and the node received other messages. */
function recoverySteps({ flow, spread, value, readsAt }: MissingValue, node: string): readonly Step[] {
  const { run, journal } = flow;
  const lostAt = spread.messages.find(({ dest }) => dest === node)?.at ?? 0;
  const crashes: readonly Fault[] = listCrashes(run);
  const healable = listOutages(run).filter((fault) => !crashes.includes(fault) && fault.to > lostAt);
  const [healed] = sortSteps(healable.flatMap(drawEnd));
  const steps = healed === undefined ? [] : [healed];

  const since = healed?.at ?? lostAt;
  const lastReadPosition = readsAt(node).at(-1)?.requestPosition ?? 0;
  const next = journal
    .deliveriesTo(node)
    .filter(({ position }) => journal.timeAt(position) > since && position < lastReadPosition)
    .find(({ message }) => isFromPeer(message));
  // The step says that the value did not come, which is known only if all carriers are.
  if (next !== undefined && spread.listsAllCarriersTo([node])) {
    const receivesOthers = phrase("step-receives-other-values", { to: node, value });
    steps.push({ role: "silence", phrase: receivesOthers, at: journal.timeAt(next.position), node });
  }
  return steps;
}
