/** Nodes that ask each other for what they lack: what is missing in an answer may be missing because of the question. */

import { getOrAdd, perRun, typeOf } from "@gossip-glomers/checkers";
import type { Nanoseconds, SendEvent } from "@gossip-glomers/history";
import type { ValueFlow } from "../evidence/value-flow.ts";
import { excerptBody, hasShortBody } from "../wording/body-excerpt.ts";
import { phrase } from "../wording/phrase.ts";
import { type Explanation, holdersOf, type Missing, namesOf } from "./missing.ts";

/** So many answers are compared, and nearly all of them must have come soon: what others send of their own accord comes at any time. */
export const MOST_COMPARED = 200;
export const ENOUGH = 3;
export const NEARLY_ALL = 0.8;
const SOON: Nanoseconds = 5e7;

const known = perRun((): Map<string, boolean> => new Map());

/** Whether facts come soon after messages of a type, from those who got them. Nobody answers an acknowledgement with facts. */
export function areQuestions(knowledge: ValueFlow, type: string): boolean {
  const { journal, nodes, run } = knowledge;
  return getOrAdd(known(run), type, () => {
    const times = nodes
      .flatMap((node) => knowledge.transmissionsFrom(node))
      .filter(({ values: facts }) => facts.length > 0)
      .slice(0, MOST_COMPARED)
      .map(({ message, position: at }) => {
        const asked = journal
          .deliveriesTo(message.src)
          .findLast(
            (other) =>
              other.position < at && other.message.src === message.dest && typeOf(other.message) === type,
          );
        return asked === undefined ? Number.POSITIVE_INFINITY : message.at - journal.timeAt(asked.position);
      });
    // An acknowledgement comes after the first facts, and never before them.
    return (
      times.length >= ENOUGH &&
      times.every(Number.isFinite) &&
      times.filter((time) => time < SOON).length > NEARLY_ALL * times.length
    );
  });
}

/** The first answer without a fact that the node which was asked knew of; undefined if nodes tell each other of their own accord. */
export function whyNotInAnswer({
  flow: knowledge,
  fact,
  lacking,
  ...missing
}: Missing): Explanation | undefined {
  for (const to of holdersOf(missing)) {
    const since = knowledge.firstReceiptsAt(to).get(fact)?.position ?? Number.POSITIVE_INFINITY;
    const heard = knowledge.journal.deliveriesTo(to);
    for (const { message, position: at } of knowledge.transmissionsFrom(to)) {
      const from = message.dest;
      if (at < since || !lacking.includes(from)) continue;
      const request = knowledge.journal.requestOf(message);
      const isAsked = (one: SendEvent) => one.src === from && one === (request ?? one);
      const asked = heard.findLast((one) => one.position < at && isAsked(one.message));
      if (asked === undefined || asked.position < since) continue;
      // Without a number, only what follows a question at once is its answer.
      const isAnswer = request !== undefined || message.at - knowledge.journal.timeAt(asked.position) < SOON;
      if (!isAnswer || !areQuestions(knowledge, typeOf(asked.message))) continue;
      const { id } = asked.message;
      const body = excerptBody(asked.message);
      const quoted = hasShortBody(asked.message) ? body : { type: body.type, fields: [] };
      const question = { from, to, request: quoted, ...namesOf(fact), messages: [id, message.id] };
      return {
        link: { kind: "untold", from: to, to: from },
        claims: [{ kind: "value-not-in-peer-reply", ...question }],
        advice: phrase("advice-cursor-skips-value", { from, to }),
        guilty: id,
      };
    }
  }
  return undefined;
}
