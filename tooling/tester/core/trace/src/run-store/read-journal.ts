/**
 * Reads Maelstrom's network journal, which records every send and receive of a run (MAELSTROM.md 4.3).
 *
 *     net-journal/0.fressian, 1.fressian, …
 *
 * The journal is striped: each thread writes to one of the files, so each file is in order, and the files
 * must be merged. An event is a struct `ev` with a sequence number, a time, `:send` or `:recv`, and a struct
 * `msg` with id, src, dest and body.
 */
import type { ExactJson } from "../exact-json.ts";
import { FressianError, FressianReader, type FressianValue, Struct } from "../fressian.ts";
import type { Nanoseconds } from "../operation.ts";
import { type Files, joinPath, listWithExtension } from "./files.ts";
import { StoreError } from "./store-error.ts";

export interface JournalEvent {
  readonly type: "send" | "recv";
  /** Time since the journal's first event. The history's clock has a different origin. */
  readonly time: Nanoseconds;
  readonly message: {
    readonly id: number;
    readonly src: string;
    readonly dest: string;
    readonly body: ExactJson;
  };
}

interface StripeEvent extends JournalEvent {
  /** The event's position in the merged journal. */
  readonly sequence: number;
}

/** The journal repeats a message in its send and receive events. We keep one copy. */
type MessagesById = Map<number, JournalEvent["message"]>;

interface JournalExpectation {
  /**
   * Whether Maelstrom may have been stopped before it flushed its buffers. If so, an unreadable stripe makes
   * the journal incomplete, and is no error.
   */
  readonly mayBeCutOff?: boolean;
  /** The number of events according to results.edn. Without it, only gaps in the sequence show a loss. */
  readonly eventCount?: number | undefined;
}

export function listJournalFiles(directory: string, files: Files): readonly string[] {
  const folder = joinPath(directory, "net-journal");
  return listWithExtension(files, folder, ".fressian").map((name) => joinPath(folder, name));
}

/**
 * Returns the events of a run's journal in order, or null if the journal is missing or incomplete. Part of a
 * journal would mislead, because a missing event looks like a missing reply or a lost message.
 *
 * @throws {StoreError} naming the file and the byte that cannot be read
 */
export function readJournal(
  directory: string,
  files: Files,
  { mayBeCutOff = false, eventCount }: JournalExpectation = {},
): readonly JournalEvent[] | null {
  try {
    return mergeStripes(directory, files, eventCount);
  } catch (error) {
    if (mayBeCutOff && error instanceof StoreError) return null;
    throw error;
  }
}

function mergeStripes(directory: string, files: Files, eventCount?: number): readonly JournalEvent[] | null {
  const paths = listJournalFiles(directory, files);
  if (paths.length === 0) return null;
  const messages: MessagesById = new Map();
  const events = paths.flatMap((path) => readStripe(path, messages, files));
  events.sort((a, b) => a.sequence - b.sequence);
  // Sequence numbers count up from zero.
  const lastSequence = events.at(-1)?.sequence ?? -1;
  if (events.length < (eventCount ?? lastSequence + 1)) return null;
  const origin = events.reduce((earliest, { time }) => Math.min(earliest, time), Number.POSITIVE_INFINITY);
  return events.map(({ type, time, message }) => ({ type, time: time - origin, message }));
}

function readStripe(path: string, messages: MessagesById, files: Files): readonly StripeEvent[] {
  try {
    return parseStripe(files.read(path), messages);
  } catch (cause) {
    throw new StoreError(
      `${path} is not a valid journal`,
      cause,
      "remove that folder to check the run without message statistics",
    );
  }
}

/** @throws {FressianError} at the first byte that is not part of an event */
export function parseStripe(bytes: Uint8Array, messages: MessagesById = new Map()): readonly StripeEvent[] {
  const reader = new FressianReader(bytes);
  const events: StripeEvent[] = [];
  while (!reader.atEnd) {
    const offset = reader.offset;
    events.push(parseEvent(reader.read(), offset, messages));
  }
  return events;
}

function parseEvent(value: FressianValue, offset: number, messages: MessagesById): StripeEvent {
  const [sequence, time, type, messageStruct] = structFields(value, "ev");
  const [id, src, dest, body] = structFields(messageStruct, "msg");
  const isEvent = isNumeric(sequence) && isNumeric(time) && (type === "send" || type === "recv");
  const isMessage = isNumeric(id) && typeof src === "string" && typeof dest === "string";
  if (!isEvent || !isMessage || body === undefined || body instanceof Struct) {
    throw new FressianError(offset, "expected an event with a message");
  }
  const message = messages.get(Number(id)) ?? { id: Number(id), src, dest, body };
  messages.set(message.id, message);
  // After 104 days of uptime the JVM's clock exceeds 2^53, and `Number` rounds it by a few nanoseconds.
  return { sequence: Number(sequence), time: Number(time), type, message };
}

/** Returns the fields of a struct with this tag, and none for any other value. */
function structFields(value: FressianValue | undefined, tag: string): readonly FressianValue[] {
  return value instanceof Struct && value.tag === tag ? value.fields : [];
}

function isNumeric(value: FressianValue | undefined): value is number | bigint {
  return typeof value === "number" || typeof value === "bigint";
}
