/**
 * What went wrong at a node of which it is known how it adds up what it hears (counting.ts): the first number that another model, which
 * ends with the right sum, counts in another way.
 */
import { type Cause, cause } from "../finding/cause.ts";
import { phrase } from "../wording/phrase.ts";
import { type Counting, markOf, marksAt, play, type Step } from "./counting.ts";
import { type Item, idOf, madeBy, type Sums, sumOf } from "./heard.ts";

export function whyMiscounted(sums: Sums, counting: Counting, to: string): Cause | undefined {
  if (counting.name !== undefined) return takenForTheSame(sums, counting, to);
  return (
    countedAgain(sums, counting, to) ??
    sumsAdded(sums, counting, to) ??
    toldTooOften(sums, counting, to) ??
    lost(sums, counting, to)
  );
}

/** What a model makes of all numbers; nothing if its sum is not right. */
function rightSteps({ items, adds }: Sums, counting: Counting, to: string): readonly Step[] {
  const { total, steps } = play(to, items.get(to) ?? [], counting);
  return total === madeBy(adds) ? steps : [];
}

/** An add that came several times, and would have counted once if the node knew it by its mark. */
function countedAgain(sums: Sums, { field }: Counting, to: string): Cause | undefined {
  for (const name of marksAt(sums, field)) {
    const steps = rightSteps(sums, { field, name, isPerSender: true }, to);
    // What the network delivers twice was told once.
    const again = steps.find(
      ({ takenFor, item }) => takenFor && takenFor.message !== item.message && item.number !== 0,
    );
    if (again?.takenFor === undefined) continue;
    const { item, takenFor } = again;
    const messages = [idOf(takenFor), idOf(item)];
    const told = { from: item.message?.src ?? "", to, number: item.number, name, messages };
    return cause(
      { kind: "counted-again", ...told, text: String(markOf(item, name)) },
      phrase("advice-skip-counted-adds"),
    );
  }
  return undefined;
}

/** An add that was taken for another one, where all would be right if each counted, or if the node knew each by sender and mark. */
function takenForTheSame(sums: Sums, counting: Counting, to: string): Cause | undefined {
  const { field, name = "", isGreatest = false } = counting;
  const others: readonly Counting[] = [{ field, name, isPerSender: true }, { field }];
  const right = others.map((one) => rightSteps(sums, one, to)).find(({ length }) => length > 0) ?? [];
  const { steps } = play(to, sums.items.get(to) ?? [], counting);
  // What is sent again should not count.
  const isNew = ({ item }: Step) =>
    right.some((one) => one.item === item && one.takenFor === undefined) &&
    steps.find((one) => isSameAdd(one.item, item, name))?.item === item;
  const all = steps.filter(
    (step) =>
      step.takenFor && step.item.number !== 0 && step.item.number !== step.takenFor.number && isNew(step),
  );
  // A client's request has no such field, so a node's message shows it better.
  const taken = all.find(({ item }) => item.kind === "told") ?? all[0];
  if (taken?.takenFor === undefined) return undefined;
  const { item, takenFor } = taken;
  const [text = "", before = ""] = [item, takenFor].map((one) => String(markOf(one, name)));
  const told = { node: to, earlier: takenFor.number, number: item.number, name, text, before };
  return cause(
    { kind: "taken-for-the-same", ...told, messages: [idOf(takenFor), idOf(item)] },
    isGreatest ? phrase("advice-remember-every-number") : phrase("advice-add-id-needs-names"),
  );
}

const isSameAdd = (one: Item, other: Item, name: string) =>
  one.message?.src === other.message?.src &&
  one.number === other.number &&
  markOf(one, name) === markOf(other, name);

/** What a node tells is the sum of its adds, and each such sum was added to the last. */
function sumsAdded({ adds, items, journal }: Sums, { field }: Counting, to: string): Cause | undefined {
  const madeUntil = ({ about, message }: Item) =>
    adds.filter(
      (add) => add.node === about && message !== undefined && add.at < journal.sendPosition(message),
    );
  const told = (items.get(to) ?? []).filter((item) => item.kind === "told" && item.field === field);
  for (const from of items.keys()) {
    // What the network delivers twice was told once.
    const all = new Map(
      told.flatMap((one) =>
        one.about === from && one.message?.src === from && one.number !== 0 ? [[one.message, one]] : [],
      ),
    );
    const sums = [...all.values()]
      .filter((one) => one.number === madeBy(madeUntil(one)))
      .sort((one, other) => idOf(one) - idOf(other));
    const [before, item] = sums;
    // One add may be told again as it is; of several, the sum may be that of others by chance.
    if (before === undefined || item === undefined) continue;
    if (sums.length <= all.size / 2 && madeUntil(item).length > 1) continue;
    const numbers = { earlier: before.number, number: item.number };
    return cause(
      { kind: "sums-added", from, to, ...numbers, messages: [idOf(before), idOf(item)] },
      phrase("advice-adds-counted-sums-again"),
    );
  }
  return undefined;
}

/** Adds without a mark, of which one number came more often than clients added it. */
function toldTooOften({ adds, items }: Sums, { field }: Counting, to: string): Cause | undefined {
  const told = (items.get(to) ?? []).filter((item) => item.kind === "told" && item.field === field);
  for (const number of new Set(told.map((item) => item.number))) {
    const { length } = adds.filter(({ node, delta }) => node !== to && delta === number);
    const ids = [...new Set(told.filter((item) => item.number === number).map(idOf))];
    if (number !== 0 && length > 0 && ids.length > length)
      return cause(
        {
          kind: "told-too-often",
          to,
          number,
          size: length,
          count: ids.length,
          messages: ids.slice(-3),
        },
        phrase("advice-deduplicate-adds"),
      );
  }
  return undefined;
}

/** Adds that were told and lost, if they are just what is missing. */
function lost({ run, sent, adds, items }: Sums, counting: Counting, to: string): Cause | undefined {
  const all = sent.filter(
    ({ field, message }) =>
      field === counting.field && message?.dest === to && !run.deliveries.has(message.id),
  );
  const first = all.find(({ number }) => number !== 0);
  const { total } = play(to, items.get(to) ?? [], counting);
  if (first?.message === undefined || total + sumOf(all.map(({ number }) => number)) !== madeBy(adds))
    return undefined;
  const { id, src: from } = first.message;
  const named = { from, to, number: first.number, reason: run.drops.get(id)?.reason ?? null, messages: [id] };
  return cause({ kind: "number-lost", ...named }, phrase("advice-resend-and-count-once"));
}
