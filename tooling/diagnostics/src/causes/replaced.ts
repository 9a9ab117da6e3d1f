/**
 * A node that puts a list that it hears in the place of its own. Whatever the list lacks is gone then, and the next answer, or the
 * next list that the node sends, has just what that message had, beside what clients gave the node since. When a node does so, shows in nothing else: always, if the list is longer,
 * or if it is newer.
 */

import { getOrAdd } from "@gossip-glomers/checkers";
import { isClient, type SendEvent } from "@gossip-glomers/history";
import type { TracePosition } from "../evidence/journal.ts";
import type { ValueFlow } from "../evidence/value-flow.ts";
import { phrase } from "../wording/phrase.ts";
import type { Answer } from "./box.ts";
import { type Explanation, type Missing, namesOf } from "./missing.ts";
import { AT_ONCE, ownWords } from "./own-words.ts";

export function whyReplaced(missing: Missing, node: string): Omit<Explanation, "link"> | undefined {
  const { flow: knowledge, fact } = missing;
  const { journal } = knowledge;
  const all = ownWords(missing, node);
  const first = knowledge.firstReceiptsAt(node).get(fact);
  if (first === undefined) return undefined;
  const since = all.findLast(({ facts }) => facts.has(fact))?.asked ?? first.position;
  const word = all.find(({ facts, asked }) => asked > since && !facts.has(fact));
  if (word === undefined) return undefined;
  // The list may have been waiting when the node last sent its own.
  const read = all.findLast(({ facts, message }) => facts.has(fact) && !message)?.at ?? 0;
  const early = Math.max(first.position, read, journal.positionAt(journal.timeAt(since) - AT_ONCE));
  const list = listBehind(knowledge, node, word, since) ?? listBehind(knowledge, node, word, early);
  if (list === undefined || !getOrAdd(habits, knowledge, () => isHabit(missing))) return undefined;
  const { id, src } = first.message;
  const brought = { from: isClient(src) ? null : src, node, ...namesOf(fact) };
  const hasNewerValues = word.facts.size > knowledge.carriedBy(list).length;
  const isSeenInRead = word.message === undefined;
  const messages = [id, list.id, ...(word.message === undefined ? [] : [word.message.id])];
  return {
    claims: [
      { kind: "value-replaced-by-list", ...brought, by: list.src, hasNewerValues, isSeenInRead, messages },
    ],
    advice: phrase("advice-merge-lists"),
    guilty: list.id,
  };
}

/** The message of another node that an answer repeats, or a message. */
function listBehind(
  knowledge: ValueFlow,
  node: string,
  answer: Answer,
  since: TracePosition,
): SendEvent | undefined {
  const heard = knowledge.receiptsAt(node).filter(({ position: at }) => at > since && at < answer.at);
  // What came after the first one no longer changed anything.
  return heard.find(({ message, values: facts }, place) => {
    if (isClient(message.src) || !knowledge.hasCarrierType(message)) return false;
    if (!facts.every((fact) => answer.facts.has(fact))) return false;
    const given = heard.slice(place + 1).flatMap((one) => (isClient(one.message.src) ? one.values : []));
    const left = new Set([...facts, ...given]);
    return [...answer.facts].every((fact) => left.has(fact));
  })?.message;
}

/** A short answer, or a single one, may be the same as a list by chance. */
const ENOUGH = 3;

const habits = new WeakMap<ValueFlow, boolean>();

/** Whether answers are often the same as a list, though the node had said or knew more. */
function isHabit({ flow: knowledge, answers }: Missing): boolean {
  const alike = [...answers].flatMap(([node, all]) =>
    all.filter((answer, place) => {
      const { facts, asked: since } = all[place - 1] ?? { facts: [], asked: 0 };
      const told = knowledge
        .transmissionsFrom(node)
        .filter(({ position: at }) => at > since && at < answer.asked);
      const said = [...facts, ...told.flatMap((one) => one.values)];
      const heard = [...knowledge.firstReceiptsAt(node)].flatMap(([fact, { position: at }]) =>
        at < answer.asked && answer.facts.size >= ENOUGH ? fact : [],
      );
      const hasLost = [...said, ...heard].some((fact) => !answer.facts.has(fact));
      return hasLost && listBehind(knowledge, node, answer, 0) !== undefined;
    }),
  );
  return alike.length >= ENOUGH;
}
