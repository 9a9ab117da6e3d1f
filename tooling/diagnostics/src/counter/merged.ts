/**
 * Models of nodes that tell each other sums: a sum that is told replaces the one before it, by some rule. A model that answers as its node
 * did shows what the node has, though it says nothing of that itself.
 */
import type { SendEvent } from "@gossip-glomers/history";
import { type Cause, cause } from "../finding/cause.ts";
import { phrase } from "../wording/phrase.ts";
import { marksAt } from "./counting.ts";
import { type Item, madeBy, type Sums, sumOf } from "./heard.ts";

/** Fewer answers may be like that by chance. */
export const ENOUGH = 3;

/** For each answer that a model does not explain, so many that it does: two adds may be under way at once. */
const NEARLY_ALL = 9;

/** Whether a model ends as its node did, and explains nearly all answers before. It makes a total of each thing that happens. */
function isLike({ adds, items }: Sums, node: string, totalAfter: (item: Item) => number): boolean {
  let [total, unlike, isSame] = [0, 0, true];
  const alike: Item[] = [];
  for (const item of items.get(node) ?? []) {
    const { kind, number, isFinal } = item;
    if (kind !== "answer") total = totalAfter(item);
    else if (isFinal === true) isSame &&= total === number;
    else if (total !== number) unlike++;
    else alike.push(item);
  }
  if (!isSame || alike.length <= NEARLY_ALL * unlike) return false;
  // An answer that is right shows nothing.
  const like = alike.filter(({ number, at }) => number !== madeBy(adds.filter((add) => add.at < at))).length;
  return like >= ENOUGH && like > NEARLY_ALL * unlike;
}

/** Whether a node takes over what it is told of another one, in place of what it had. */
type Merge = (told: Item, had: Item | undefined) => boolean;

/** What a node has of each other one. */
export function mergedBy(sums: Sums, node: string, field: string): ReadonlyMap<string, Item> | undefined {
  const merges: readonly Merge[] = [
    ({ number }, had) => number > (had?.number ?? 0),
    ({ number }, had) => had === undefined || number > had.number,
    () => true,
    (_, had) => had === undefined,
    ({ number }, had) => had === undefined || `${number}` > `${had.number}`,
    ...marksAt(sums, field).flatMap((name): readonly Merge[] => [
      ({ marks }, had) => had === undefined || Number(marks[name]) > Number(had.marks[name]),
      ({ marks }, had) => had === undefined || String(marks[name]) > String(had.marks[name]),
    ]),
  ];
  for (const merge of merges) {
    const kept = new Map<string, Item>();
    let own = 0;
    const isSo = isLike(sums, node, (item) => {
      const { kind, about, number } = item;
      if (kind === "own") own += number;
      if (kind === "told" && item.field === field && about !== node && merge(item, kept.get(about)))
        kept.set(about, item);
      return own + sumOf([...kept.values()].map((one) => one.number));
    });
    if (isSo) return kept;
  }
  return undefined;
}

/** A node that has one total for all, and replaces it by that of another node, always or if that is greater. */
export function tookTotal(sums: Sums, to: string): Cause | undefined {
  const { journal } = sums;
  // In a list or under the names of nodes there is no total.
  const fields = sums.sent.flatMap(({ field }) => (/[*@]/.test(field) ? [] : field));
  // A greater one replaces the total by either rule.
  for (const field of new Set(fields))
    for (const isGreatest of [true, false]) {
      let [total, added] = [0, 0];
      let lost: Cause | undefined;
      const told: SendEvent[] = [];
      const isSo = isLike(sums, to, ({ kind, number, message, at, ...item }) => {
        if (kind === "sent" && message !== undefined) told.push(message);
        if (kind === "own" && number !== 0) [total, added] = [total + number, at];
        if (kind !== "told" || item.field !== field || message === undefined) return total;
        if (isGreatest && number <= total) return total;
        // The sender cannot have counted an add of which nobody had heard.
        const isKnown = told.some(
          (one) =>
            journal.sendPosition(one) > added && journal.arrivalPosition(one) < journal.sendPosition(message),
        );
        // The network may deliver it again, and nobody sees that in a story.
        const isFirst = at === journal.arrivalPosition(message);
        if (added > 0 && !isKnown && isFirst && number !== total)
          lost ??= cause(
            { kind: "took-the-total", from: message.src, to, earlier: total, number, messages: [message.id] },
            phrase("advice-keep-sums-per-node"),
          );
        [total, added] = [number, 0];
        return total;
      });
      if (isSo && lost !== undefined) return lost;
    }
  return undefined;
}
