/**
 * What reached each node of a counter: the adds of its clients, and numbers that other nodes sent.
 *
 * Nobody guesses what a number means. counting.ts tries what nodes may make of all numbers in one place of their messages.
 */

import {
  bodyField,
  deltaOf,
  exchangeOf,
  groupBy,
  pairCalls,
  type Run,
  typeOf,
} from "@gossip-glomers/checkers";
import {
  type ExactJson,
  isExactList,
  isExactRecord,
  printExactJson,
  type SendEvent,
} from "@gossip-glomers/history";
import { findHandling } from "../evidence/handling.ts";
import { isBetweenNodes, Journal, type TracePosition } from "../evidence/journal.ts";
import { parsePackedNumbers } from "../evidence/message-body.ts";

export interface Item {
  readonly at: TracePosition;
  /** `own` came from a client, `told` from a node, `sent` went to one. At an `answer` the node showed its total. */
  readonly kind: "own" | "told" | "sent" | "answer";
  readonly number: number;
  /** Where the number stands: `gossip.counts.@` is one under the name of a node. Empty for an add itself. */
  readonly field: string;
  /** The node whose name stands beside the number; the sender if there is none. */
  readonly about: string;
  /** The texts and numbers that stand beside it, by their names. */
  readonly marks: Marks;
  /** The object or list in which it stands, and its name or position there. */
  readonly part: ExactJson;
  readonly place: string;
  readonly message: SendEvent | undefined;
  readonly isFinal?: boolean;
}

export type Marks = { readonly [name: string]: number | string };

/** An add that reached its node and was not refused. Some of them got no answer. */
export interface Add {
  readonly node: string;
  readonly delta: number;
  readonly request: SendEvent;
  readonly at: TracePosition;
  /** When it was acknowledged; infinite if never. */
  readonly done: TracePosition;
}

export interface Sums {
  readonly run: Run;
  readonly journal: Journal;
  /** In the order of arrival. */
  readonly adds: readonly Add[];
  /** By node, in order. */
  readonly items: ReadonlyMap<string, readonly Item[]>;
  /** What nodes sent each other, lost or not. */
  readonly sent: readonly Item[];
}

export const sumOf = (numbers: readonly number[]): number => numbers.reduce((sum, one) => sum + one, 0);
/** What some adds make. */
export const madeBy = (adds: readonly Pick<Add, "delta">[]): number => sumOf(adds.map(({ delta }) => delta));
export const idOf = ({ message }: Pick<Item, "message">): number => message?.id ?? 0;

/** More numbers than that are lists which nodes send each other over and over, and would take too long. */
const MOST_NUMBERS = 200_000;

const PLAIN = { number: 0, field: "", marks: {}, part: null, place: "", message: undefined } as const;

export function sumsOf(run: Run): Sums {
  const journal = Journal.of(run);
  const adds = addsIn(run, journal);
  const deltas = new Map(adds.map(({ request, delta }) => [request.id, delta]));
  const nodes = [...new Set([...run.operationEvents.values()].flatMap(({ node }) => node ?? []))].sort();
  const sent = byNode(sentIn(run, journal, nodes), nodes, adds);
  const bySender = groupBy(sent, ({ message }) => message?.src);
  const byMessage = groupBy(sent, idOf);
  const answers = answersIn(run, journal);
  const itemsAt = (node: string): readonly Item[] => {
    const came = journal.deliveriesTo(node).flatMap(({ message, position: at }): readonly Item[] => {
      const [number, told = []] = [deltas.get(message.id), byMessage.get(message.id)];
      return number === undefined
        ? told.map((one) => ({ ...one, kind: "told", at }))
        : [{ ...PLAIN, kind: "own", at, number, about: node, message, marks: numberOf(message) }];
    });
    const own = answers.filter(({ about }) => about === node);
    const items = [came, bySender.get(node) ?? [], own].flat().sort((a, b) => a.at - b.at);
    // What comes after the last read shows nowhere.
    const last = items.findLastIndex(({ isFinal }) => isFinal === true);
    return last < 0 ? items : items.slice(0, last + 1);
  };
  return { run, journal, adds, items: new Map(nodes.map((node) => [node, itemsAt(node)])), sent };
}

function sentIn(run: Run, journal: Journal, nodes: readonly string[]): readonly Item[] {
  const sent: Item[] = [];
  for (const message of [...run.messages.values()].filter(isBetweenNodes)) {
    for (const one of numbersIn(message, nodes))
      sent.push({ ...one, kind: "sent", at: journal.sendPosition(message) });
    if (sent.length > MOST_NUMBERS) return [];
  }
  return sent;
}

/** Lists that have a number for each node, `[3,-18,0]`: in some of them, nodes have what their own adds make in their own place. */
function byNode(sent: readonly Item[], nodes: readonly string[], adds: readonly Add[]): readonly Item[] {
  const isOwn = ({ about, place, number, at }: Item) =>
    number !== 0 &&
    nodes[Number(place)] === about &&
    number === madeBy(adds.filter((add) => add.node === about && add.at < at));
  const inLists = sent.filter(({ field }) => field.endsWith("*"));
  const lists = groupBy(inLists, ({ field }) => field);
  const isByNode = (all: readonly Item[]) =>
    all.every(({ part }) => isExactList(part) && part.length === nodes.length) &&
    new Set(all.filter(isOwn).map(({ about }) => about)).size >= Math.min(nodes.length, 2);
  const found = new Set([...lists].flatMap(([field, all]) => (isByNode(all) ? field : [])));
  return sent.map((item) =>
    found.has(item.field)
      ? { ...item, field: item.field.replace(/\*$/, "@"), about: nodes[Number(item.place)] ?? "" }
      : item,
  );
}

function addsIn(run: Run, journal: Journal): readonly Add[] {
  const adds = pairCalls(run.history).flatMap(({ invocation, completion }): readonly Add[] => {
    if (invocation.f !== "add" || completion?.type === "fail") return [];
    const { request } = exchangeOf(run, invocation.index);
    const at = request === undefined ? Number.POSITIVE_INFINITY : journal.arrivalPosition(request);
    if (request === undefined || !Number.isFinite(at)) return [];
    const isDone = completion?.type === "ok";
    const answer = isDone ? exchangeOf(run, completion.index).reply : undefined;
    const ended = isDone ? journal.positionAt(completion.time) : Number.POSITIVE_INFINITY;
    const done = answer === undefined ? ended : journal.sendPosition(answer);
    return [{ node: request.dest, delta: deltaOf(invocation), request, at, done }];
  });
  return adds.sort((one, other) => one.at - other.at);
}

/** What clients were shown, by the nodes that knew it: a leader may answer for the others. */
function answersIn(run: Run, journal: Journal): readonly Item[] {
  const reads = run.history.filter(({ f, type }) => f === "read" && type === "ok");
  return reads.flatMap((read): readonly Item[] => {
    const { node, request } = findHandling(run, read) ?? {};
    if (node === undefined || request === undefined) return [];
    const message = exchangeOf(run, read.index).reply;
    const shown = { number: Number(read.value), isFinal: read.final === true, message };
    return [{ ...PLAIN, ...shown, kind: "answer", at: journal.arrivalPosition(request), about: node }];
  });
}

type Found = Pick<Item, "number" | "field" | "about" | "marks" | "part" | "place" | "message">;

/** The names of nodes are known, so a number under `n0`, or beside it, is about n0. Nothing else about names is. */
function numbersIn(message: SendEvent, nodes: readonly string[]): readonly Found[] {
  const found: Found[] = [];
  const { type: _, in_reply_to: __, ...body } = isExactRecord(message.body) ? message.body : {};
  look(body, typeOf(message), message.src, {}, null, "");
  return found;

  function look(
    text: ExactJson | undefined,
    field: string,
    about: string,
    marks: Marks,
    within: ExactJson,
    place: string,
  ): void {
    const part = text && (namedIn(text) ?? parsePackedNumbers(text));
    if (Number.isInteger(part) && field !== `${typeOf(message)}.msg_id`)
      found.push({ message, field, number: Number(part), about, marks, part: within, place });
    if (!isExactRecord(part) && !isExactList(part)) return;
    const entries = Object.entries(part);
    // A list in a list is a pair or so, `[["a1",3],["a2",4]]`, as is `{"n0":[-31,12]}`.
    const isPair = field.endsWith("*") || (field.endsWith("@") && entries.length === 2);
    const isList = isExactList(part) && !isPair;
    const beside = isList ? marks : { ...marks, ...marksIn(entries) };
    const named = isList ? undefined : entries.find(([, item]) => nodes.includes(String(item)))?.[1];
    for (const [name, item] of entries) {
      const isNode = nodes.includes(name);
      const whose = isNode ? name : isList || named === undefined ? about : String(named);
      const step = isNode ? "@" : isList ? "*" : isExactList(part) ? name : name.replace(/\d+/g, "#");
      look(
        item,
        `${field}.${step}`,
        whose,
        step.includes("#") ? { ...marks, "#": name } : beside,
        part,
        name,
      );
    }
  }
}

/** Numbers that were packed into a text with their names, such as `n0=12&n1=7`. */
function namedIn(text: ExactJson): ExactJson | undefined {
  if (typeof text !== "string" || !/^([a-z]\w*[=:]-?\d+([&,; ]|$))+$/i.test(text)) return undefined;
  return Object.fromEntries(
    text.split(/[&,; ]/).map((pair) => [pair.split(/[=:]/)[0], Number(/-?\d+$/.exec(pair))]),
  );
}

/** What names an add has few parts. */
const MOST_PARTS = 3;

/** Texts and numbers as they are, and short lists as texts: `["n1",0]` may name an add, as may `{"client":"c7","id":1}`. */
function marksIn(entries: readonly (readonly [string, ExactJson | undefined])[]): Marks {
  const marks = entries.flatMap(([name, part]): readonly (readonly [string, number | string])[] => {
    if (typeof part === "number" || typeof part === "string") return [[name, part]];
    const parts = isExactRecord(part) || isExactList(part) ? Object.entries(part) : [];
    if (parts.length === 0 || parts.length > MOST_PARTS) return [];
    if (isExactRecord(part)) return Object.entries(marksIn(parts));
    return parts.some(([, one]) => isExactRecord(one)) ? [] : [[name, printExactJson(part ?? null)]];
  });
  return Object.fromEntries(marks);
}

const numberOf = (message: SendEvent): Marks => {
  const number = bodyField(message, "msg_id");
  return typeof number === "number" ? { msg_id: number } : {};
};
