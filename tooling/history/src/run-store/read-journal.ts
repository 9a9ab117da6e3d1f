/**
 * Maelstrom's journal: every message of a run when it was sent and when it was received (MAELSTROM.md 4.3).
 *
 *     net-journal/0.fressian, 1.fressian, …
 *
 * Each thread that moves messages writes to one of these files, so a file is in order, and all of them together are
 * only after they are merged. An event is a struct `ev` of its own number, a time, `:send` or `:recv`, and a struct
 * `msg`: id, src, dest and body.
 */
import { type Datum, EdnSymbol, Float, isRecord, itemsOf, Keyword, setOwn, Tagged } from "../datum.ts";
import { printEdn } from "../edn/print.ts";
import type { ExactJson } from "../exact-json.ts";
import { FressianError, FressianReader, Struct, type Value } from "../fressian.ts";
import type { Nanoseconds } from "../operation.ts";
import { type Files, StoreError, within } from "./files.ts";

export interface JournalEvent {
  readonly type: "send" | "recv";
  /** Since the first event of the journal; the history's clock begins at another moment. */
  readonly time: Nanoseconds;
  readonly message: {
    readonly id: number;
    readonly src: string;
    readonly dest: string;
    readonly body: ExactJson;
  };
}

interface StripedEvent extends JournalEvent {
  /** Its place among all events of the run. */
  readonly number: number;
}

/** What was sent is what was received: each message is kept once, by its id. */
type Messages = Map<number, JournalEvent["message"]>;

/**
 * Reads the journal of a run's folder, in the order in which things happened; null if the run has none.
 *
 * @throws {StoreError} naming the file and the byte at which it is no journal
 */
export function readJournal(directory: string, files: Files): readonly JournalEvent[] | null {
  const folder = within(directory, "net-journal");
  const names = (files.list(folder) ?? []).filter((name) => name.endsWith(".fressian"));
  if (names.length === 0) return null;
  const messages: Messages = new Map();
  const events = names.flatMap((name) => readStripe(within(folder, name), messages, files));
  events.sort((left, right) => left.number - right.number);
  const origin = events.reduce((earliest, { time }) => Math.min(earliest, time), Number.POSITIVE_INFINITY);
  return events.map(({ type, time, message }) => ({ type, time: time - origin, message }));
}

function readStripe(path: string, messages: Messages, files: Files): readonly StripedEvent[] {
  try {
    return eventsIn(files.read(path), messages);
  } catch (cause) {
    throw new StoreError(`${path} is no journal`, cause, "remove that folder to judge without its figures");
  }
}

/** The events of one file. @throws {FressianError} at the first byte that is no part of any */
export function eventsIn(bytes: Uint8Array, messages: Messages = new Map()): readonly StripedEvent[] {
  const reader = new FressianReader(bytes);
  const events: StripedEvent[] = [];
  while (!reader.atEnd) {
    const start = reader.offset;
    events.push(eventFrom(reader.read(), start, messages));
  }
  return events;
}

function eventFrom(value: Value, start: number, messages: Messages): StripedEvent {
  const [number, time, type, message] = fieldsOf(value, "ev");
  const [id, src, dest, body] = fieldsOf(message, "msg");
  const isEvent = isNumber(number) && isNumber(time) && (type === "send" || type === "recv");
  const isMessage = isNumber(id) && typeof src === "string" && typeof dest === "string";
  if (!isEvent || !isMessage || body === undefined || body instanceof Struct)
    throw new FressianError(start, "this is no event with a message");
  const known = messages.get(Number(id)) ?? { id: Number(id), src, dest, body };
  messages.set(known.id, known);
  // A machine that runs for more than 104 days counts beyond what a number tells apart, by some nanoseconds.
  return { number: Number(number), time: Number(time), type, message: known };
}

function fieldsOf(value: Value | undefined, tag: string): readonly Value[] {
  return value instanceof Struct && value.tag === tag ? value.fields : [];
}

function isNumber(value: Value | undefined): value is number | bigint {
  return typeof value === "number" || typeof value === "bigint";
}

/**
 * Data as the JSON that programs in any language can read, and as a client in Clojure sends it: a keyword becomes its name, a set or a
 * list an array, an operation its map, and a map may have any keys. What JSON cannot hold, NaN and infinities, is a text.
 */
export function wireJson(datum: Datum): ExactJson {
  if (typeof datum === "number") return Number.isFinite(datum) ? datum : String(datum);
  if (datum === null || typeof datum !== "object" || datum instanceof Float) return datum;
  if (datum instanceof Keyword || datum instanceof EdnSymbol) return datum.name;
  if (datum instanceof Tagged) return wireJson(datum.value);
  const items = datum instanceof Set ? [...datum] : itemsOf(datum);
  if (items !== null) return items.map(wireJson);
  const json: { [name: string]: ExactJson } = {};
  if (datum instanceof Map) for (const [key, value] of datum) setOwn(json, nameOf(key), wireJson(value));
  else if (isRecord(datum))
    for (const [name, value] of Object.entries(datum))
      if (value !== undefined) setOwn(json, name, wireJson(value));
  return json;
}

function nameOf(key: Datum): string {
  const name = wireJson(key instanceof Float ? key.value : key);
  return typeof name === "string" || typeof name === "number" ? String(name) : printEdn(key);
}
