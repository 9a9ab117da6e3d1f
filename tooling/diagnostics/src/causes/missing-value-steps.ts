/** The steps of a story, for all workloads: how a fact came as far as it did, and where it was dropped. */

import { typeOf } from "@gossip-glomers/checkers";
import { type ExactJson, isExactList, isExactRecord, type SendEvent } from "@gossip-glomers/history";
import { isBetweenNodes } from "../evidence/journal.ts";
import { mentions } from "../evidence/message-body.ts";
import { allFaultSteps } from "../steps/fault-steps.ts";
import { appendDeliveryOutcome, formatBody, quotedStep } from "../steps/quoted-steps.ts";
import { messageStep, replyStep } from "../steps/steps.ts";
import type { Step } from "../story.ts";
import { bodyValue, type Phrase, phrase } from "../wording/phrase.ts";
import type { Explanation, Missing } from "./missing.ts";

/** Of more nodes a story tells only how those heard of the fact that matter. */
const MOST_NODES = 7;

/** What matters most comes first, since a story has room for a few steps only. */
export function missingValueSteps(missing: Missing, explanation: Explanation): readonly Step[] {
  const { flow: knowledge, arrivals, request } = missing;
  const { link, claims, guilty, steps = [] } = explanation;
  const shown = claims
    .flatMap(({ messages = [] }) => messages)
    .flatMap((id) => knowledge.run.messages.get(id) ?? [])
    .filter((message) => message !== request || message.id === guilty);
  const isFew = knowledge.nodes.length <= MOST_NODES;
  const all = [
    ...steps,
    ...shown.map((message) => carrierStep(missing, message, link.kind === "inside")),
    ...(guilty === undefined && steps.length === 0 && link.kind !== "lost"
      ? whatWasNotDone(missing, explanation)
      : []),
    ...pathTo(missing, link.kind === "inside" ? link.node : link.from),
    ...(link.kind === "lost" ? afterwards(missing, link) : []),
    ...(isFew ? [...arrivals.values()].map((message) => carrierStep(missing, message)) : []),
  ];
  return all.map((step) =>
    step.message !== undefined && step.message === guilty ? { ...step, isGuilty: true } : step,
  );
}

/**
 * A message as a step. Where nobody can know whether it told the fact, it is not said that it did, nor that its receiver has it:
 * `n1 sends n0 a message with 5 in it`.
 */
export function carrierStep(
  { flow: knowledge, fact, spreadOf }: Pick<Missing, "flow" | "fact" | "spreadOf">,
  message: SendEvent,
  isQuoted = false,
): Step {
  const { run } = knowledge;
  const { messages, isCertain: isSure } = spreadOf(fact);
  const { id, dest } = message;
  if (!messages.includes(message)) return quotedStep(run, message);
  return messageStep(run, message, {
    phrase: appendDeliveryOutcome(run, id, isSure ? tells(message, isQuoted) : mayTell(message, fact.value)),
    ...(isSure && run.deliveries.has(id) ? { gives: [dest] } : {}),
  });
}

function tells(message: SendEvent, isQuoted: boolean): Phrase {
  const link = { from: message.src, to: message.dest };
  // What a node does with a value may depend on the rest of the message.
  const text = isQuoted ? formatBody(message) : "";
  return text === ""
    ? phrase("step-carries-value", link)
    : phrase("step-carries-value-in-body", { ...link, text });
}

function mayTell(message: SendEvent, value: number): Phrase {
  const part = partWith(message.body, value);
  return phrase("step-may-carry-value", {
    from: message.src,
    to: message.dest,
    value,
    isString: mentions(message, String(value)),
    part: part === message.body ? null : bodyValue(part),
  });
}

/** The smallest object or list of a message that has a value in it. */
function partWith(part: ExactJson, value: number): ExactJson {
  const within = isExactList(part) || isExactRecord(part) ? Object.values(part) : [];
  const inner = within.find((body) => typeof body === "object" && mentions({ body }, value));
  return inner === undefined ? part : partWith(inner, value);
}

/** The messages that brought the fact to a node, the last one first. */
function pathTo(missing: Missing, node: string): readonly Step[] {
  const { arrivals, origin } = missing;
  const steps: Step[] = [];
  for (let at = node; at !== origin && steps.length < arrivals.size; ) {
    const arrival = arrivals.get(at);
    if (arrival === undefined) break;
    steps.push(carrierStep(missing, arrival));
    at = arrival.src;
  }
  return steps;
}

/** The step to look at where no message is to blame: a node answers without the fact, or leaves it out of what it tells. */
function whatWasNotDone(missing: Missing, { link }: Explanation): readonly Step[] {
  const { flow: knowledge, fact, arrivals, request, answerWithout, shownAt } = missing;
  const { run, journal } = knowledge;
  const node = link.kind === "inside" ? link.node : link.from;
  const source = arrivals.get(node) ?? request;
  const since =
    source === undefined
      ? 0
      : knowledge.processedPosition({
          message: source,
          position: journal.arrivalPosition(source),
          values: [fact],
        });
  if (link.kind === "inside") {
    const shown = shownAt(node);
    const answer = answerWithout(node, shown === undefined ? since : journal.positionAt(shown));
    const sentence = phrase("step-read-without", { node, value: fact.value });
    return answer === undefined
      ? []
      : [replyStep(run, answer, { phrase: sentence, takes: [node], isWrong: true, isGuilty: true })];
  }
  const { from, to } = link;
  const next = knowledge
    .transmissionsFrom(from)
    .find(({ message, position: at }) => message.dest === to && at > since);
  if (next !== undefined) {
    const sentence = phrase("step-sends-without", {
      from,
      to,
      name: typeOf(next.message),
      value: fact.value,
    });
    return [messageStep(run, next.message, { phrase: sentence, gives: [], isGuilty: true })];
  }
  // The node that lacks it need not be a neighbour, so it says more who was told.
  const told = missing.spreadOf(fact).messages.flatMap(({ src, dest }) => (src === from ? dest : []));
  const sentence = phrase("step-sends-only-to", { from, nodes: [...new Set(told)] });
  return [{ role: "silence", phrase: sentence, at: journal.timeAt(since), node: from, isGuilty: true }];
}

/** After the last try was lost, the network was whole again, and other messages came. */
function afterwards(missing: Missing, { to }: { readonly to: string }): readonly Step[] {
  const { flow: knowledge, fact, answers, spreadOf } = missing;
  const { run, journal } = knowledge;
  const [first] = spreadOf(fact).messages.filter(({ dest }) => dest === to);
  const lostAt = first?.at ?? 0;
  const healed = allFaultSteps(run).find(({ role, at }) => role === "healed" && at > lostAt);
  const since = healed?.at ?? lostAt;
  const next = knowledge.receiptsAt(to).find(({ message, position: at }) => {
    const time = journal.timeAt(at);
    return isBetweenNodes(message) && time > since && at < (answers.get(to)?.at(-1)?.asked ?? 0);
  });
  if (next === undefined || !spreadOf(fact).isCompleteFor([to])) return healed === undefined ? [] : [healed];
  const sentence = phrase("step-receives-other-values", { to, value: fact.value });
  return [
    ...(healed ? [healed] : []),
    { role: "silence", phrase: sentence, at: journal.timeAt(next.position), node: to },
  ];
}
