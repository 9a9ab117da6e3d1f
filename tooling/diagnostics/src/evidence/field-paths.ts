/**
 * Where numbers stand in the bodies of messages, with like places taken for one.
 *
 * Nodes talk to each other as they please. All that is known of a language nobody has described is which places it has:
 * in `{"type":"gossip","n":5,"runs":[["n2:1",8,[3,4]]]}` there are three, `.n`, `.runs[][1]` and `.runs[][2][]`. What is
 * at one of them in one message is of the kind of what is there in the next.
 *
 * - Messages of each type have places of their own, since `n` may be a counter here and a value there.
 * - Items of a list share a place. Those of a tuple do not, or the 8 above would stand where 3 and 4 do. A tuple is a
 *   short list of unlike things, and a short list of numbers among others of its length: `[[0,17],[1,23]]`.
 * - Fields whose names have a digit share one, since that numbers something: nodes, as in `{"n1":[5],"n2":[7]}`, or lives.
 * - A name that is a number is a number itself: nodes that keep a set in an object say `{"5":true}`. So is a text.
 *
 * Where values belong to keys, a place is one for the value together with one for its key: in `{"key":"9","msg":7,"offset":3}`
 * the 7 may be of key 9 or of key 3. Keys stand beside a value, or above it: `{"log-9":[7]}`. An answer without one is about that of
 * its request.
 */

import { getOrAdd } from "@gossip-glomers/checkers";
import {
  type ExactJson,
  type ExactRecord,
  isExactList,
  isExactRecord,
  type SendEvent,
} from "@gossip-glomers/history";
import { parsePackedNumbers } from "./message-body.ts";

/** A place of a message's type; compare it by reference. */
export interface FieldPath {
  /** A number of its own, counting from 0. */
  readonly index: number;
  /** The type of the messages that have it. */
  readonly type: string;
  /** By the name of a field, or the position in a tuple; the same place with a key, by where the key stands. */
  readonly children: Map<string | number | FieldPath, FieldPath>;
}

/** What is in a list, in fields whose names have a digit, and in names; no position is below 0. */
const LIST = -1;
const NUMBERED = -2;
const NAMES = -3;

/** Is told a number, where it is, and its key if there are keys. */
export type NumberVisitor = (number: number, place: FieldPath, key: string | undefined) => void;

/** What may be the key of a number, and where it stands. */
interface Key {
  readonly text: string;
  readonly place: FieldPath;
}

/** Fields of every message's body, which say nothing of what it is about. */
const ENVELOPE: ReadonlySet<string> = new Set(["type", "msg_id", "in_reply_to"]);

/** Longer lists of unlike things are no tuples. */
const LONGEST_TUPLE = 8;
/** Longer lists of numbers, among others of their length, are no tuples. */
const LONGEST_ROW = 4;

const NONE: readonly Key[] = [];

/** Every place that was seen up to now. */
export class FieldPaths {
  readonly #types = new Map<string, FieldPath>();
  readonly #isKeyed: boolean;
  readonly #requestOf: (message: SendEvent) => SendEvent | undefined;
  #count = 0;

  /**
   * @param isKeyed whether values belong to keys
   * @param requestOf what a message answers
   */
  constructor(isKeyed = false, requestOf: (message: SendEvent) => SendEvent | undefined = () => undefined) {
    this.#isKeyed = isKeyed;
    this.#requestOf = requestOf;
  }

  /** Tells of every number in a message, but for its envelope. */
  visitNumbers(message: SendEvent, see: NumberVisitor): void {
    const { body } = message;
    if (!isExactRecord(body)) return;
    const type = typeof body.type === "string" ? body.type : "";
    const place = getOrAdd(this.#types, type, () => this.#newPlace(type));
    const names = contentOf(body);
    const keys = this.#keysIn(body, names, place, this.#keysOfRequest(message, place));
    for (const name of names) this.#part(body[name] ?? null, this.#field(name, place), see, false, keys);
  }

  #keysOfRequest(message: SendEvent, { type }: FieldPath): readonly Key[] {
    const request = this.#isKeyed ? this.#requestOf(message)?.body : undefined;
    if (!isExactRecord(request)) return NONE;
    const place = getOrAdd(this.#types, `request of ${type}`, () => this.#newPlace(type));
    return this.#keysIn(request, contentOf(request), place, NONE);
  }

  #newPlace(type: string): FieldPath {
    return { index: this.#count++, type, children: new Map() };
  }

  #within(place: FieldPath, step: string | number | FieldPath): FieldPath {
    return place.children.get(step) ?? getOrAdd(place.children, step, () => this.#newPlace(place.type));
  }

  #part(text: ExactJson, place: FieldPath, see: NumberVisitor, isRow: boolean, keys: readonly Key[]): void {
    const part = this.#isKeyed ? text : parsePackedNumbers(text);
    const number = numberOf(part);
    if (number !== null) this.#see(number, place, see, keys);
    else if (isExactList(part)) this.#list(part, place, see, isRow, keys);
    else if (isExactRecord(part)) {
      const names = Object.keys(part);
      const beside = this.#keysIn(part, names, place, keys);
      for (const name of names) {
        if (isNumeral(name)) this.#see(Number(name), this.#within(place, NAMES), see, keys);
        const above = this.#isKeyed ? this.#addKeys(beside.slice(), name, this.#within(place, NAMES)) : keys;
        this.#part(part[name] ?? null, this.#field(name, place), see, false, above);
      }
    }
  }

  #see(number: number, place: FieldPath, see: NumberVisitor, keys: readonly Key[]): void {
    if (!this.#isKeyed) see(number, place, undefined);
    for (const key of keys) if (key.place !== place) see(number, this.#within(place, key.place), key.text);
  }

  #field(name: string, place: FieldPath): FieldPath {
    const make = () => (/\d/.test(name) ? this.#within(place, NUMBERED) : this.#newPlace(place.type));
    return getOrAdd(place.children, name, make);
  }

  #list(
    list: readonly ExactJson[],
    place: FieldPath,
    see: NumberVisitor,
    isRow: boolean,
    keys: readonly Key[],
  ): void {
    const isTuple = isRow || isOfUnlike(list);
    const hasRows = !isTuple && areRows(list);
    const item = this.#within(place, LIST);
    const beside = isTuple && this.#isKeyed ? keys.slice() : null;
    // By number, since a copy of the list or of its entries would be most of the work.
    for (let at = 0; beside && at < list.length; at++)
      this.#addKeys(beside, list[at], this.#within(place, at));
    for (let at = 0; at < list.length; at++)
      this.#part(list[at] ?? null, isTuple ? this.#within(place, at) : item, see, hasRows, beside ?? keys);
  }

  /** The keys that may stand in a record, beside all else in it. */
  #keysIn(
    record: ExactRecord,
    names: readonly string[],
    place: FieldPath,
    above: readonly Key[],
  ): readonly Key[] {
    if (!this.#isKeyed) return above;
    const keys = above.slice();
    for (const name of names) this.#addKeys(keys, record[name] ?? null, this.#field(name, place));
    return keys;
  }

  /** `9`, `log-9`; of a text with several numbers, as `msg/9/3`, each may be the key. */
  #addKeys(keys: Key[], part: ExactJson | undefined, place: FieldPath): readonly Key[] {
    if (typeof part === "number") keys.push({ text: String(part), place });
    if (typeof part !== "string") return keys;
    for (const [at, text] of ((part.length > 1 && part.match(/\d+/g)) || [part]).entries())
      keys.push({ text, place: text === part ? place : this.#within(place, at) });
    return keys;
  }
}

function contentOf(body: ExactRecord): readonly string[] {
  return Object.keys(body).filter((name) => !ENVELOPE.has(name));
}

/** What a part counts as if it is a number of any kind; of those that are no integers it matters only that they are none. */
function numberOf(part: ExactJson): number | null {
  if (typeof part === "number") return part;
  if (typeof part === "string") return isNumeral(part) ? Number(part) : null;
  if (typeof part !== "object") return typeof part === "bigint" ? Number.NaN : null;
  return part === null || isExactList(part) || isExactRecord(part) ? null : Number.NaN;
}

/** Whether a text is an integer as JSON would have it, and no life or key that begins with a digit. */
function isNumeral(text: string): boolean {
  return text.length < 16 && text.charCodeAt(0) <= 0x39 && /^(?:0|-?[1-9]\d*)$/.test(text);
}

function isOfUnlike(list: readonly ExactJson[]): boolean {
  if (list.length < 2 || list.length > LONGEST_TUPLE) return false;
  const kind = kindOf(list[0] ?? null);
  return list.some((item) => kindOf(item) !== kind);
}

function kindOf(part: ExactJson): string {
  if (numberOf(part) !== null) return "number";
  return isExactList(part) ? "list" : typeof part;
}

/** Whether a list has tuples of numbers in it, all of one length. */
function areRows(list: readonly ExactJson[]): boolean {
  const [first] = list;
  if (!isExactList(first) || first.length < 2 || first.length > LONGEST_ROW) return false;
  return list.every(
    (item) =>
      isExactList(item) && item.length === first.length && item.every((part) => numberOf(part) !== null),
  );
}
