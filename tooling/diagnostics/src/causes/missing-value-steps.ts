/** The steps of a story about a missing value: the route that it took, and the point where it was dropped. */
import { typeOf } from "@gossip-glomers/checkers";
import { type ExactJson, isExactList, isExactRecord, type SendEvent } from "@gossip-glomers/history";
import { isBetweenNodes, type TracePosition } from "../evidence/journal.ts";
import { mentions } from "../evidence/message-body.ts";
import { allFaultSteps } from "../steps/fault-steps.ts";
import { appendDeliveryOutcome, quotedStep } from "../steps/quoted-steps.ts";
import { messageStep, replyStep } from "../steps/steps.ts";
import type { Step } from "../story.ts";
import { excerptBody, hasShortBody } from "../wording/body-excerpt.ts";
import { bodyValue, type Phrase, phrase } from "../wording/phrase.ts";
import type { Explanation, Missing } from "./missing.ts";

/** In a larger cluster, a story shows only the route to the node that dropped the value. */
const MAX_NODES_FOR_ALL_ROUTES = 7;

/** Returns the most important steps first, because a story has room for only a few. */
export function missingValueSteps(missing: Missing, explanation: Explanation): readonly Step[] {
  const { flow, arrivals, request } = missing;
  const { link, claims, guilty, steps: ownSteps = [] } = explanation;
  const steps = [...ownSteps];

  for (const id of claims.flatMap(({ messages = [] }) => messages)) {
    const message = flow.run.messages.get(id);
    // The caller adds the step of the client's request.
    if (message === undefined || (message === request && id !== guilty)) continue;
    steps.push(carrierStep(missing, message, link.kind === "inside"));
  }
  if (guilty === undefined && ownSteps.length === 0) {
    if (link.kind === "inside") steps.push(...readWithoutValueSteps(missing, link.node));
    else if (link.kind === "untold") steps.push(omissionStep(missing, link.from, link.to));
  }
  steps.push(...routeSteps(missing, link.kind === "inside" ? link.node : link.from));
  if (link.kind === "lost") steps.push(...recoverySteps(missing, link.to));
  if (flow.nodes.length <= MAX_NODES_FOR_ALL_ROUTES) {
    for (const message of arrivals.values()) steps.push(carrierStep(missing, message));
  }

  if (guilty === undefined) return steps;
  return steps.map((step) => (step.message === guilty ? { ...step, isGuilty: true } : step));
}

/**
 * `n1 tells n0`. If the message is not certain to carry the value, the step claims only that it contains the
 * number: `n1 sends n0 a message with 5 in it`.
 *
 * @param quotesBody for a mistake inside the receiver, which may depend on the rest of the message
 */
export function carrierStep(
  { flow, fact, spreadOf }: Pick<Missing, "flow" | "fact" | "spreadOf">,
  message: SendEvent,
  quotesBody = false,
): Step {
  const { run } = flow;
  const { messages, isCertain } = spreadOf(fact);
  if (!messages.includes(message)) return quotedStep(run, message);
  const carries = isCertain
    ? describeCarrier(message, quotesBody)
    : describePossibleCarrier(message, fact.value);
  return messageStep(run, message, {
    phrase: appendDeliveryOutcome(run, message.id, carries),
    ...(isCertain && run.deliveries.has(message.id) ? { gives: [message.dest] } : {}),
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
function routeSteps(missing: Missing, destination: string): readonly Step[] {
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

/** The position by which a node had processed the message that brought it the value. */
function findKnownSince({ flow, fact, arrivals, request }: Missing, node: string): TracePosition {
  const message = arrivals.get(node) ?? request;
  if (message === undefined) return 0;
  return flow.processedPosition({ message, position: flow.journal.arrivalPosition(message), values: [fact] });
}

/** The first read that lacks the value although the node had it. */
function readWithoutValueSteps(missing: Missing, node: string): readonly Step[] {
  const { flow, fact, answerWithout, shownAt } = missing;
  const lastShownAt = shownAt(node);
  const since =
    lastShownAt === undefined ? findKnownSince(missing, node) : flow.journal.positionAt(lastShownAt);
  const read = answerWithout(node, since);
  if (read === undefined) return [];
  const readWithout = phrase("step-read-without", { node, value: fact.value });
  return [replyStep(flow.run, read, { phrase: readWithout, takes: [node], isWrong: true, isGuilty: true })];
}

/** The first message on a link that lacks the value although the sender had it, or that there was none. */
function omissionStep(missing: Missing, from: string, to: string): Step {
  const { flow, fact, spreadOf } = missing;
  const since = findKnownSince(missing, from);
  const next = flow
    .transmissionsFrom(from)
    .find(({ message, position }) => message.dest === to && position > since);
  if (next !== undefined) {
    const without = phrase("step-sends-without", { from, to, type: typeOf(next.message), value: fact.value });
    return messageStep(flow.run, next.message, { phrase: without, gives: [], isGuilty: true });
  }
  // The node that lacks the value need not be a neighbour, so it says more to name those that were sent it.
  const receivers = spreadOf(fact).messages.flatMap(({ src, dest }) => (src === from ? dest : []));
  return {
    role: "silence",
    phrase: phrase("step-sends-only-to", { from, nodes: [...new Set(receivers)] }),
    at: flow.journal.timeAt(since),
    node: from,
    isGuilty: true,
  };
}

/** Shows that a retry would have worked: the network healed, and the node received other messages. */
function recoverySteps({ flow, fact, answers, spreadOf }: Missing, node: string): readonly Step[] {
  const { run, journal } = flow;
  const spread = spreadOf(fact);
  const lostAt = spread.messages.find(({ dest }) => dest === node)?.at ?? 0;
  const healed = allFaultSteps(run).find(({ role, at }) => role === "healed" && at > lostAt);
  const steps = healed === undefined ? [] : [healed];

  const since = healed?.at ?? lostAt;
  const lastReadPosition = answers.get(node)?.at(-1)?.asked ?? 0;
  const next = flow
    .receiptsAt(node)
    .find(
      ({ message, position }) =>
        isBetweenNodes(message) && journal.timeAt(position) > since && position < lastReadPosition,
    );
  if (next !== undefined && spread.isCompleteFor([node])) {
    const receivesOthers = phrase("step-receives-other-values", { to: node, value: fact.value });
    steps.push({ role: "silence", phrase: receivesOthers, at: journal.timeAt(next.position), node });
  }
  return steps;
}
