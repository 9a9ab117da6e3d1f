/**
 * Why a fact that was told in vain was not told again: all messages that would have brought it to a node were lost, and then another
 * node acknowledged it, or the sender gave up.
 */

import { getOrAdd, groupBy, typeOf } from "@gossip-glomers/checkers";
import type { SendEvent } from "@gossip-glomers/history";
import { isBetweenNodes } from "../evidence/journal.ts";
import type { ValueFlow } from "../evidence/value-flow.ts";
import type { WrittenValue } from "../evidence/written-values.ts";
import type { Claim } from "../wording/claim.ts";
import { phrase } from "../wording/phrase.ts";
import { type Explanation, type Missing, namesOf } from "./missing.ts";
import { carrierStep } from "./missing-value-steps.ts";

/** All messages by which one node told another one of a fact, none of which arrived. */
interface Tries {
  readonly fact: WrittenValue;
  readonly messages: readonly SendEvent[];
  readonly last: SendEvent;
}

/** Of each two nodes, if nobody brought the fact to the second; the first tries first. */
export function triesIn({ flow: { run }, spreadOf }: Missing, fact: WrittenValue): readonly Tries[] {
  const byLink = groupBy(spreadOf(fact).messages, ({ src, dest }) => `${src} ${dest}`);
  const isLost = ({ id }: SendEvent) => run.drops.has(id) && !run.deliveries.has(id);
  const reached = new Set([...byLink.values()].flat().flatMap((one) => (isLost(one) ? [] : one.dest)));
  return [...byLink.values()].flatMap((messages) => {
    const last = messages.at(-1);
    return last === undefined || reached.has(last.dest) ? [] : [{ fact, messages, last }];
  });
}

const MOST_OTHERS = 3;

export function whyLost(missing: Missing): Explanation | undefined {
  const { flow: knowledge, fact, lacking, spreadOf } = missing;
  const { isCertain, isCompleteFor: isAllTold } = spreadOf(fact);
  const [tries, ...others] = triesIn(missing, fact).filter(({ last: { dest } }) => lacking.includes(dest));
  if (tries === undefined) return undefined;
  const { messages, last } = tries;
  const [from, to, times] = [last.src, last.dest, messages.length];
  const reasons = new Set(messages.map(({ id }) => knowledge.run.drops.get(id)?.reason ?? null));
  const [reason = null] = reasons.size === 1 ? reasons : [];
  const isAll = isAllTold([to]);
  const habit = isAll ? getOrAdd(habits, missing.all, () => habitIn(missing)) : null;
  const answer = habit === "stops at any answer" ? answerFromAnother(knowledge, tries) : undefined;
  const told = { from, to, ...namesOf(fact), isCertain, times, reason };
  const later = knowledge.journal.sentBy(from).filter((one) => one.id > last.id && isBetweenNodes(one));
  const isCutOff = isAll && later.length >= MOST_COMPARED && later.every(({ dest }) => dest !== to);
  const isFinal = isAll && answer === undefined && !isCutOff;
  const ends = messages.filter((one) => one === messages[0] || one === last);
  const vain: Claim = { kind: "value-messages-lost", ...told, isFinal, messages: ends.map(({ id }) => id) };
  const after = answer && { by: answer.src, ackType: typeOf(answer), messages: [answer.id] };
  const claims: Claim[] = [vain];
  if (after !== undefined)
    claims.push({ kind: "stopped-sending-after-ack", ...after, from, to, ...namesOf(fact) });
  else if (isCutOff) claims.push({ kind: "stopped-sending-to-peer", from, to, messages: [last.id] });
  const hasSync = later.some((one) => typeOf(one) !== typeOf(last) && !knowledge.journal.requestOf(one));
  const advice =
    answer !== undefined
      ? phrase("advice-retry-for-each-node")
      : isCutOff
        ? phrase("advice-peer-considered-down", { to })
        : habit === "gives up"
          ? phrase("advice-gives-up-retrying", { count: times })
          : times === 1
            ? phrase("advice-resend", { hasSync })
            : undefined;
  return {
    link: { kind: "lost", from, to },
    claims,
    advice,
    guilty: answer?.id ?? last.id,
    // What was lost on the way to other nodes.
    steps: others.slice(0, MOST_OTHERS).map((one) => carrierStep(missing, one.last)),
  };
}

/** So many missing facts tell the habit, and fewer tries may be as many by chance. */
const MOST_COMPARED = 10;
const ENOUGH = 3;

type Habit = "stops at any answer" | "gives up" | null;

const habits = new WeakMap<readonly WrittenValue[], Habit>();

/** What ended the tries, if it was the same for all facts. */
function habitIn(missing: Missing): Habit {
  const { flow: knowledge, all } = missing;
  const vain = all.slice(0, MOST_COMPARED).flatMap((fact) => triesIn(missing, fact));
  const [times = 0, ...others] = vain.map(({ messages }) => messages.length);
  const doesRepeat = knowledge.nodes.some((node) =>
    knowledge
      .transmissionsFrom(node)
      .some(({ values: facts, newValues: news }) => facts.length > 0 && news.length === 0),
  );
  if (doesRepeat && vain.every((one) => answerFromAnother(knowledge, one))) return "stops at any answer";
  return times > 1 && vain.length >= ENOUGH && others.every((other) => other === times) ? "gives up" : null;
}

/** The first acknowledgement of the fact by another node, if it came after the last try: before that it ended nothing. */
function answerFromAnother(knowledge: ValueFlow, { fact, messages, last }: Tries): SendEvent | undefined {
  const { journal } = knowledge;
  const since = journal.sendPosition(messages[0] ?? last);
  const first = knowledge
    .receiptsAt(last.src)
    .find(
      ({ message, position: at }) =>
        at > since &&
        message.src !== last.dest &&
        typeOf(message) !== typeOf(last) &&
        knowledge.mentionedIn(journal.requestOf(message) ?? message).includes(fact),
    );
  return first === undefined || first.position <= journal.sendPosition(last) ? undefined : first.message;
}
