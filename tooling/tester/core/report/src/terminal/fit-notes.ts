/** Fits the notes of a listed line into a limited width. A note shows a message or a value, as in `n = 3`. */

import type { MessageNote } from "../code/describe-code.ts";
import { truncate } from "../format.ts";

export const NOTE_SEPARATOR = ", ";
/** Notes are not truncated below this length, where they would be useless. */
const MIN_NOTE_LENGTH = 32;
/** A row has no room for more message notes, and a one-line loop may send thousands of messages. */
const MAX_MESSAGE_NOTES = 8;

export interface Notes {
  readonly messages: readonly MessageNote[];
  readonly values: readonly string[];
}

/**
 * Fits notes into `width`: truncates the longest, then replaces trailing messages with a count, then drops
 * trailing values.
 */
export function fitNotes(
  { messages, values }: Notes,
  width: number,
  kept: number = MAX_MESSAGE_NOTES,
): string {
  const shown = messages.slice(0, kept).map(({ text }) => text);
  const notes = [...shown, ...countOmittedMessages(messages, kept), ...values];
  if (notes.length === 0) return "";
  for (let length = Math.max(width, MIN_NOTE_LENGTH); length >= MIN_NOTE_LENGTH; length--) {
    const joined = notes.map((note) => truncate(note, length)).join(NOTE_SEPARATOR);
    if (joined.length <= width) return joined;
  }
  if (kept > 0) return fitNotes({ messages, values }, width, kept - 1);
  // If a value is too wide even on its own, drop it first. Otherwise the index is -1, which drops the last.
  const oversized = values.findIndex((value) => Math.min(value.length, MIN_NOTE_LENGTH) > width);
  return fitNotes({ messages, values: values.toSpliced(oversized, 1) }, width, 0);
}

/**
 * Counts the messages after the first `kept`. "2 more" reads as more of the last message shown, so messages
 * in the other direction are counted separately, as in "2 messages received".
 */
function countOmittedMessages(messages: readonly MessageNote[], kept: number): string[] {
  const lastShown = messages[kept - 1];
  if (lastShown === undefined) return [];
  const omitted = messages.slice(kept);
  const opposite = omitted.filter(({ direction }) => direction !== lastShown.direction);
  const counts: string[] = [];
  if (omitted.length > opposite.length) counts.push(`${omitted.length - opposite.length} more`);
  if (opposite[0] !== undefined) {
    const noun = opposite.length === 1 ? "message" : "messages";
    counts.push(`${opposite.length} ${noun} ${opposite[0].direction}`);
  }
  return counts;
}
