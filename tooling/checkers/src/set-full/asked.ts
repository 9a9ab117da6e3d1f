/**
 * Nodes that say what they have by one number: their greatest value, how many they have or were told, or how many of another node's. Whatever they missed below that they never get.
 *
 * Which number it is shows if it is compared with what the nodes knew each time they sent it.
 */
import { isExactRecord, type SendEvent } from "@gossip-glomers/history";
import { type Explanation, holdersOf, type Missing } from "../causes/missing.ts";
import { areQuestions } from "../causes/questions.ts";
import { isBetweenNodes, type Moment, typeOf } from "../evidence/journal.ts";
import { Knowledge } from "../evidence/knowledge.ts";
import { getOrAdd } from "../get-or-add.ts";
import { perRun } from "../run/per-run.ts";
import { bodyField, isClient, type Run } from "../run/run.ts";
import { isMeaning, type Known, MEANINGS, type Meaning } from "./meanings.ts";

interface Position {
  readonly type: string;
  readonly field: string;
  readonly meaning: Meaning;
}

/** So many messages are compared, and so many different numbers must have been right, nearly always. */
const MOST_COMPARED = 200;
const ENOUGH = 3;
const NEARLY_ALL = 0.8;

/** Undefined if nodes do not speak so. */
export function whyAskedForTooLittle(missing: Missing): Explanation | undefined {
  const { knowledge } = missing;
  const lacking = missing.lacking.filter((node) => !knowledge.firstHeardBy(node).has(missing.fact));
  const { value } = missing.fact;
  const passedOver = positionsIn(knowledge.run).flatMap((position) =>
    holdersOf(missing).flatMap((node) =>
      knowledge.heardBy(node).flatMap(({ message }) => {
        const { src, dest } = message;
        const number = numberIn(message, position.field, node);
        if (typeOf(message) !== position.type || number === undefined || !lacking.includes(src)) return [];
        const { isPassedOver, numberOf } = MEANINGS[position.meaning];
        // It may be delivered twice, and only what came before the first counts.
        const known = knownBy(knowledge, node, src, knowledge.journal.arrived(message));
        if (!known.all.includes(value) || !isPassedOver(value, number, known)) return [];
        const isSaid =
          position.meaning === "vector" ||
          number === numberOf(knownBy(knowledge, src, dest, knowledge.journal.sent(message)));
        return isSaid ? [{ position, message, number, count: known.given.indexOf(value) + 1 }] : [];
      }),
    ),
  );
  // Where a value and a number of values are alike, a reader takes one for the other.
  const first = passedOver.find(({ number }) => number > 1 && number !== value) ?? passedOver[0];
  if (first === undefined) return undefined;
  const { number, count } = first;
  const { type, field, meaning } = first.position;
  const { id, src: from, dest: to } = first.message;
  const said = { from, to, number, value, messages: [id] };
  return {
    link: { kind: "untold", from: to, to: from },
    claims: [
      meaning === "vector"
        ? { kind: "skipped", ...said, count }
        : { kind: "asked by number", ...said, type, field, meaning },
    ],
    advice: MEANINGS[meaning].advice,
    guilty: id,
  };
}

const positionsIn = perRun((run: Run): readonly Position[] => {
  const knowledge = Knowledge.of(run);
  const byType = new Map<string, SendEvent[]>();
  for (const message of run.messages.values())
    if (isBetweenNodes(message)) getOrAdd(byType, typeOf(message), (): SendEvent[] => []).push(message);
  return [...byType.values()].flatMap((all) => {
    const some = all.filter((_, place) => place % Math.ceil(all.length / MOST_COMPARED) === 0);
    return positionAmong(knowledge, some) ?? [];
  });
});

/** A number in a message, or in a vector of it that which stands under a node's name: `{"vector":{"n0":4,"n1":7}}`. */
function numberIn(message: SendEvent, field: string, node: string): number | undefined {
  const part = bodyField(message, field);
  const number = isExactRecord(part) ? part[node] : part;
  return typeof number === "number" && !/^(msg_id|in_reply_to)$/.test(field) ? number : undefined;
}

/** What the numbers of one type of message mean, if anything. */
function positionAmong(knowledge: Knowledge, sent: readonly SendEvent[]): Position | undefined {
  const [first] = sent;
  if (first === undefined) return undefined;
  const type = typeOf(first);
  const isSaid = (message: SendEvent, field: string) => numberIn(message, field, message.src) !== undefined;
  if (!Object.keys(first.body ?? {}).some((field) => sent.some((one) => isSaid(one, field))))
    return undefined;
  const cases = sent.flatMap((message) => {
    const known = knownBy(knowledge, message.src, message.dest, knowledge.journal.sent(message));
    return known.all.length === 0 ? [] : [{ message, known }];
  });
  const [isTelling, isAsked] = [knowledge.isTelling(first), areQuestions(knowledge, type)];
  // Nobody acknowledges a value to a node that never told it.
  const isNoAnswer = (field: string): boolean =>
    cases.filter(({ message, known: { all, told } }) => {
      const number = numberIn(message, field, message.src) ?? Number.NaN;
      return all.includes(number) && !told.includes(number);
    }).length >= ENOUGH;
  const positions = Object.entries(isExactRecord(first.body) ? first.body : {}).flatMap(([field, part]) => {
    const isMeant = (meaning: Meaning): boolean =>
      isExactRecord(part)
        ? meaning === "vector"
        : !isTelling &&
          meaning !== "vector" &&
          (isAsked || meaning === "received" || (meaning === "greatest" && isNoAnswer(field)));
    return Object.keys(MEANINGS)
      .filter(isMeaning)
      .filter(isMeant)
      .map((meaning) => {
        const right = cases.flatMap(({ message, known }) => {
          const number = numberIn(message, field, message.src);
          return number !== undefined && number === MEANINGS[meaning].numberOf(known) ? number : [];
        });
        return { position: { type, field, meaning }, right };
      });
  });
  const [best] = positions.sort((one, other) => other.right.length - one.right.length);
  const isSo = best && best.right.length >= NEARLY_ALL * cases.length && new Set(best.right).size >= ENOUGH;
  return isSo === true ? best?.position : undefined;
}

/** What a node knew at a moment, and what another one had told it. */
function knownBy(
  knowledge: Knowledge,
  node: string,
  other: string,
  until: Moment = Number.POSITIVE_INFINITY,
): Known {
  const known: { [list in keyof Known]: number[] } = { all: [], given: [], told: [] };
  for (const [{ value }, { at, message }] of knowledge.firstHeardBy(node)) {
    if (at < until) known.all.push(value);
    if (at < until && isClient(message.src)) known.given.push(value);
  }
  for (const { at, message, facts } of knowledge.heardBy(node))
    if (at < until && message.src === other) for (const { value } of facts) known.told.push(value);
  return known;
}
