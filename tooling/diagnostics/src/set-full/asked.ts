/**
 * Nodes that say what they have by one number: their greatest value, or how many they have. Whatever they missed below that they never get.
 *
 * Which number it is shows if it is compared with what the nodes knew each time they sent it.
 */

import { bodyField, groupBy, perRun, type Run, typeOf } from "@gossip-glomers/checkers";
import type { SendEvent } from "@gossip-glomers/history";
import { type Explanation, holdersOf, type Missing } from "../causes/missing.ts";
import { areQuestions, ENOUGH, MOST_COMPARED, NEARLY_ALL } from "../causes/questions.ts";
import { isBetweenNodes, type TracePosition } from "../evidence/journal.ts";
import { type Receipt, ValueFlow } from "../evidence/value-flow.ts";
import { MEANINGS, type Position } from "./meanings.ts";

/** Undefined if nodes do not speak so. */
export function whyAskedForTooLittle(missing: Missing): Explanation | undefined {
  const { flow: knowledge } = missing;
  const lacking = missing.lacking.filter((node) => !knowledge.firstReceiptsAt(node).has(missing.fact));
  const { value } = missing.fact;
  const passedOver = positionsIn(knowledge.run).flatMap((position) =>
    holdersOf(missing).flatMap((node) =>
      knowledge.receiptsAt(node).flatMap(({ message }) => {
        const { src } = message;
        const number = numberIn(message, position.field);
        if (typeOf(message) !== position.type || number === undefined || !lacking.includes(src)) return [];
        const { isPassedOver, numberOf } = MEANINGS[position.meaning];
        // It may be delivered twice, and only what came before the first counts.
        const known = knownBy(knowledge, node, knowledge.journal.arrivalPosition(message));
        if (!known.includes(value) || !isPassedOver(value, number, known)) return [];
        const isSaid = number === numberOf(knownBy(knowledge, src, knowledge.journal.sendPosition(message)));
        return isSaid ? [{ position, message, number }] : [];
      }),
    ),
  );
  // Where a value and a number of values are alike, a reader takes one for the other.
  const first = passedOver.find(({ number }) => number > 1 && number !== value) ?? passedOver[0];
  if (first === undefined) return undefined;
  const { number, position, message } = first;
  const { id, src: from, dest: to } = message;
  return {
    link: { kind: "untold", from: to, to: from },
    claims: [{ kind: "asked-by-number", ...position, from, to, number, value, messages: [id] }],
    advice: MEANINGS[position.meaning].advice,
    guilty: id,
  };
}

const positionsIn = perRun((run: Run): readonly Position[] => {
  const knowledge = ValueFlow.of(run);
  const byType = [...groupBy([...run.messages.values()].filter(isBetweenNodes), typeOf)];
  // Where nodes ignore all that they are told, each value that a node passes on is also the greatest that it knows.
  const others = byType.filter(([, [first]]) => first !== undefined && !knowledge.hasCarrierType(first));
  return (others.length === byType.length ? [] : others).flatMap(([type, all]) => {
    const some = all.filter((_, place) => place % Math.ceil(all.length / MOST_COMPARED) === 0);
    return positionAmong(knowledge, type, some) ?? [];
  });
});

function numberIn(message: SendEvent, field: string): number | undefined {
  const number = bodyField(message, field);
  return typeof number === "number" && !/^(msg_id|in_reply_to)$/.test(field) ? number : undefined;
}

/** What the numbers of one type of message mean, if anything. */
function positionAmong(knowledge: ValueFlow, type: string, sent: readonly SendEvent[]): Position | undefined {
  const fields = Object.keys(sent[0]?.body ?? {}).filter((field) =>
    sent.some((one) => numberIn(one, field) !== undefined),
  );
  if (fields.length === 0) return undefined;
  const cases = sent.flatMap((message) => {
    const known = knownBy(knowledge, message.src, knowledge.journal.sendPosition(message));
    return known.length === 0 ? [] : [{ message, known }];
  });
  // Nobody acknowledges a value to a node that never told it.
  const isNoAnswer = (field: string): boolean =>
    cases.filter(({ message, known }) => {
      const number = numberIn(message, field) ?? Number.NaN;
      const isTold = ({ position: at, values: facts, message: { src } }: Receipt) =>
        src === message.dest &&
        at < knowledge.journal.sendPosition(message) &&
        facts.some(({ value }) => value === number);
      return known.includes(number) && !knowledge.receiptsAt(message.src).some(isTold);
    }).length >= ENOUGH;
  const positions = fields.flatMap((field) =>
    (["greatest", "count"] as const)
      .filter((meaning) => areQuestions(knowledge, type) || (meaning === "greatest" && isNoAnswer(field)))
      .map((meaning) => {
        const right = cases.flatMap(({ message, known }) => {
          const number = numberIn(message, field);
          return number === MEANINGS[meaning].numberOf(known) ? number : [];
        });
        return { position: { type, field, meaning }, right };
      }),
  );
  const [best] = positions.sort((one, other) => other.right.length - one.right.length);
  const isSo = best && best.right.length >= NEARLY_ALL * cases.length && new Set(best.right).size >= ENOUGH;
  return isSo ? best.position : undefined;
}

/** The values that a node knew at a moment. */
function knownBy(knowledge: ValueFlow, node: string, until: TracePosition): readonly number[] {
  return [...knowledge.firstReceiptsAt(node)].flatMap(([{ value }, { position: at }]) =>
    at < until ? value : [],
  );
}
