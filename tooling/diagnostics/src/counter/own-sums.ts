/**
 * Nodes that tell each other what the adds at each of them make. What a node says shows what it has, so no model is needed: it kept
 * something else than it was told, others told it what its own adds make, or it lost an add.
 */
import { printExactJson, type SendEvent } from "@gossip-glomers/history";
import type { TracePosition } from "../evidence/journal.ts";
import { type Cause, cause } from "../finding/cause.ts";
import { type Phrase, phrase } from "../wording/phrase.ts";
import { marksAt } from "./counting.ts";
import { type Item, idOf, madeBy, type Sums, sumOf } from "./heard.ts";
import { mergedBy } from "./merged.ts";

/** A node that was told what the adds at another one make, and counts something else. */
export function keptAnother(sums: Sums, to: string): Cause | undefined {
  const { adds, items, sent } = sums;
  for (const field of new Set(sent.map((item) => item.field))) {
    const kept = mergedBy(sums, to, field);
    for (const other of kept === undefined ? [] : items.keys()) {
      const heard = (items.get(to) ?? [])
        .filter((one) => one.kind === "told" && one.about === other && one.field === field)
        // Messages may overtake each other, and what each node sent last is its newest.
        .toSorted((one, another) => idOf(one) - idOf(another));
      const newest = new Map(heard.map((one) => [one.message?.src, one]));
      const number = madeBy(adds.filter((add) => add.node === other));
      const told = [...newest.values()].find((one) => one.number === number);
      const item = kept?.get(other);
      const earlier = item?.number ?? 0;
      if (other === to || earlier === number || told?.message === undefined) continue;
      const [name = ""] = item === undefined ? [] : marksAt(sums, field).filter((one) => one !== "msg_id");
      const [before = "", text = ""] = [item, told].map((one) => String(one?.marks[name] ?? ""));
      const messages = [item ?? [], told].flat().map(idOf);
      const named = { from: told.message.src, to, other, name, before, text };
      const isFallen = earlier > number && adds.some(({ delta }) => delta < 0);
      const why = (item?.at ?? 0) > told.at ? OVERTAKEN : `${earlier}` > `${number}` ? AS_TEXT : undefined;
      const isFirst =
        heard.every(({ at }) => at >= (item?.at ?? Number.NaN)) && Number(text) > Number(before);
      const advice = isFirst ? FIRST : (adviceForMarks(named) ?? (isFallen ? FALLING : why));
      return cause({ kind: "kept-the-wrong-sum", ...named, earlier, number, messages }, advice);
    }
  }
  return undefined;
}

function adviceForMarks({
  name,
  before,
  text,
}: {
  name: string;
  before: string;
  text: string;
}): Phrase | undefined {
  if (name === "") return undefined;
  if (text === before) return phrase("advice-raise-version");
  if (Number(text) < Number(before)) return phrase("advice-version-can-fall");
  return Number.isNaN(Number(text)) || text < before ? AS_TEXT : undefined;
}

const FIRST = phrase("advice-keeps-first-entry");
const OVERTAKEN = phrase("advice-keep-newer-sum");
const AS_TEXT = phrase("advice-numbers-compared-as-strings");

const FALLING = phrase("advice-sum-can-fall");
const KEEP_OWN = phrase("advice-merge-entry-by-entry");
const AT_ONCE = phrase("advice-concurrent-adds");

export function lostOwn(sums: Sums, answer: number): Cause | undefined {
  const { adds, items, sent } = sums;
  // In a list, nodes need not have the same places everywhere.
  const own = sent.filter(({ about, message, field }) => message?.src === about && !field.endsWith("*"));
  for (const field of new Set(own.map((item) => item.field))) {
    const said = own.filter((item) => item.field === field);
    const last = new Map(said.map(({ about, number }) => [about, number]));
    // Only then is it known that this number is what a node's adds make. A leader is told of adds, and tells none.
    if (last.size < Math.max(items.size, 2) || sumOf([...last.values()]) !== answer) continue;
    // Where clients subtract, what is never below 0 may be the sum of the adds above 0, and right.
    const isPositive = adds.some(({ delta }) => delta < 0) && said.every(({ number }) => number >= 0);
    if (isPositive && answer >= sumOf(adds.map(({ delta }) => Math.max(delta, 0)))) continue;
    const wrong = [...items.keys()].flatMap((node) => firstWrong(sums, node, field) ?? []);
    const first = wrong.find(({ claims: [claim] }) => claim?.kind === "took-back") ?? wrong[0];
    if (first !== undefined) return first;
  }
  return undefined;
}

/** The first wrong sum that a node told of its own adds, after the last right one. */
function firstWrong({ adds, items }: Sums, node: string, field: string): Cause | undefined {
  const own = adds.filter((add) => add.node === node && add.delta !== 0);
  const madeUntil = (until: TracePosition) => madeBy(own.filter(({ at }) => at < until));
  const all = (items.get(node) ?? []).filter((one) => one.about === node && one.field === field);
  const isRight = ({ kind, number, at }: Item) => kind === "sent" && number === madeUntil(at);
  const since = all.slice(all.findLastIndex(isRight) + 1);
  // What it is at work on may count or not.
  const isOver = (moment: TracePosition) => own.every(({ at, done }) => at > moment || done < moment);
  const wrong = since.find(({ kind, at }) => kind === "sent" && isOver(at));
  if (wrong?.message === undefined) return undefined;
  const { number, at, message } = wrong;
  const error = number - madeUntil(at);
  const told = since.filter((one) => one.kind === "told" && one.message?.src !== node && one.at < at);
  // It has counted on from one of these. Nothing tells which, so the story shows the first and the last.
  const olds = told.filter((one) => one.number - madeUntil(one.at) === error);
  const [old] = olds;
  // What its own adds never made is no old sum of its own.
  if (old?.message && own.some((add) => add.at < old.at && madeUntil(add.at) === old.number)) {
    const numbers = { earlier: old.number, sum: madeUntil(old.at), number };
    const messages = [...new Set([old, olds.at(-1) ?? old].map(idOf)), message.id];
    const smaller = `${old.number}` > `${numbers.sum}` ? AS_TEXT : KEEP_OWN;
    const advice = error < 0 ? smaller : FALLING;
    return cause({ kind: "took-back", from: old.message.src, to: node, ...numbers, messages }, advice);
  }
  const named = { from: node, to: message.dest, number, sum: madeUntil(at), messages: [message.id] };
  return told.length > 0 ? undefined : cause({ kind: "told-a-wrong-sum", ...named }, AT_ONCE);
}

/**
 * A node that says of itself what it had said before, since another node sent it just that. No add came to it meanwhile, so nothing but the
 * old message can have changed it: `[2,9]` after `[2,11]`.
 */
export function tookOlder({ adds, items }: Sums): Cause | undefined {
  // A single sum that can fall may return to an old value by chance.
  const entry = adds.some(({ delta }) => delta < 0) ? /@\.[^.*]+$/ : /@(\.[^.*]+)?$/;
  for (const [to, all] of items) {
    const said: { readonly text: string; readonly message: SendEvent }[] = [];
    const heard = new Map<string, SendEvent>();
    for (const { kind, about, field, part, number, message } of all) {
      if (kind === "own") heard.clear();
      if (about !== to || message === undefined || !entry.test(field)) continue;
      const text = field.endsWith("@") ? `${number}` : printExactJson(part);
      const last = said.at(-1);
      // Of several that say the same, the first did it.
      if (kind === "told" && message.src !== to && !heard.has(text)) heard.set(text, message);
      if (kind !== "sent" || last?.text === text || last?.message === message) continue;
      const old = heard.get(text);
      if (last !== undefined && old !== undefined && said.some((one) => one.text === text)) {
        const messages = [last.message.id, old.id, message.id];
        const isGreater = numbersIn(text).some((one, place) => one > Number(numbersIn(last.text)[place]));
        const named = { from: old.src, to, text, before: last.text, messages };
        return cause({ kind: "took-an-older-entry", ...named }, isGreater ? FALLING : KEEP_OWN);
      }
      said.push({ text, message });
      heard.clear();
    }
  }
  return undefined;
}

const numbersIn = (text: string): readonly number[] => text.match(/-?\d+/g)?.map(Number) ?? [];
