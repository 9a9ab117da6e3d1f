/**
 * What a node itself shows that it has: its answers to reads, and the messages by which it sends others all that it has. Who was told of a
 * fact need not have it, or may have lost it since.
 */

import { countBefore, getOrAdd, groupBy, perRun, typeOf } from "@gossip-glomers/checkers";
import type { SendEvent } from "@gossip-glomers/history";
import type { Transmission } from "../evidence/value-flow.ts";
import { type Answer, answerWith } from "./box.ts";
import type { Missing } from "./missing.ts";

/** An answer to a client, or a message to another node. */
export interface Word extends Answer {
  /** Undefined of an answer. */
  readonly message?: SendEvent;
}

const wordsOf = perRun((): Map<string, readonly Word[]> => new Map());

/** In order. */
export function ownWords(missing: Missing, node: string): readonly Word[] {
  const { flow: knowledge, answers } = missing;
  return getOrAdd(wordsOf(knowledge.run), node, () => {
    const byType = groupBy(knowledge.transmissionsFrom(node), ({ message }) => typeOf(message));
    const lists = [...byType.values()].filter((messages) => areWhole(missing, node, messages)).flat();
    const told = lists.map(
      ({ message, position: at, values: facts }): Word =>
        Object.assign(
          answerWith(() => facts, at, at),
          { message },
        ),
    );
    return [...(answers.get(node) ?? []), ...told].sort((one, other) => one.asked - other.asked);
  });
}

/** The last answers have the most values, and so show best whether a message had them all. */
const MOST_COMPARED = 20;
const ENOUGH = 3;

/** In ns. A node may send a message before it has dealt with what came just then. */
export const AT_ONCE = 2e7;

/** Whether a node sends all that it has in these messages: no answer has more than the last of them, but for what came since. */
function areWhole(
  { flow: knowledge, answers }: Missing,
  node: string,
  messages: readonly Transmission[],
): boolean {
  const { journal } = knowledge;
  const heard = knowledge.receiptsAt(node);
  const compared = (answers.get(node) ?? []).slice(-MOST_COMPARED).flatMap((answer) => {
    const last = messages[countBefore(messages, ({ position: at }) => at, answer.asked) - 1];
    if (last === undefined || answer.facts.size === 0) return [];
    const since = journal.positionAt(journal.timeAt(last.position) - AT_ONCE);
    const came = heard.slice(
      countBefore(heard, ({ position: at }) => at, since),
      countBefore(heard, ({ position: at }) => at, answer.at),
    );
    const known = new Set([last, ...came].flatMap(({ values: facts }) => facts));
    return [[...answer.facts].every((fact) => known.has(fact))];
  });
  return compared.length >= ENOUGH && compared.every(Boolean);
}
