/** Small pieces of sentences that many findings need: times, counts, names of nodes, quotations, values. */

import type { Run } from "@gossip-glomers/checkers";
import type { Nanoseconds } from "@gossip-glomers/history";
import { type Phrase, phrase } from "../wording/ids.ts";

/** A time in seconds since the start of the run, to the millisecond. */
export function seconds(at: Nanoseconds): string {
  return `${(at / 1e9).toFixed(3)} s`;
}

/** `1 message`, `2 messages`. */
export function count(number: number, singular: string, plural: string = `${singular}s`): string {
  return `${number} ${number === 1 ? singular : plural}`;
}

/** `once`, `twice`, `3 times`. */
export function often(times: number): string {
  return ["never", "once", "twice"][times] ?? `${times} times`;
}

/** More names are told as a number. */
const MOST_NAMES = 3;

/** Sorts `n9` before `n10`. `localeCompare` can do it, too, but needs some 10 ms for its first comparison. */
export function byName(one: string, other: string): number {
  const textOf = (name: string): string => name.replace(/\d+$/, "");
  const [text, otherText] = [textOf(one), textOf(other)];
  if (text !== otherText) return text < otherText ? -1 : 1;
  return one.length - other.length || Number(one > other) - Number(one < other);
}

/**
 * Names of nodes as a sentence has them: `n0`, `n0 and n3`, `n0, n1 and n2`, `19 of 25 nodes`.
 *
 * @param of how many nodes there are
 */
export function listed(names: Iterable<string>, of?: number): string {
  const sorted = [...new Set(names)].sort(byName);
  const last = sorted.pop() ?? "nobody";
  if (sorted.length >= MOST_NAMES) return `${sorted.length + 1}${of === undefined ? "" : ` of ${of}`} nodes`;
  return sorted.length === 0 ? last : `${sorted.join(", ")} and ${last}`;
}

/** The text with a capital at its start, for the start of a sentence. */
export function sentence(text: string): string {
  return text.slice(0, 1).toUpperCase() + text.slice(1);
}

/** Longer quotations are cut, as a node may print ten megabytes on one line. */
const LONGEST_QUOTATION = 1_000;

/** A text as it is, or its beginning and how much is missing. */
export function quoted(text: string): string {
  if (text.length <= LONGEST_QUOTATION) return text;
  return `${text.slice(0, LONGEST_QUOTATION)}… (${text.length - LONGEST_QUOTATION} characters more)`;
}

/** The beginning of what somebody else wrote: short enough for a headline, which has 15 words. */
export function beginning(text: string, words = 5): string {
  const all = text.trim().split(/\s+/);
  const kept = all.slice(0, words).join(" ");
  const longest = words * LONGEST_WORD;
  if (kept.length > longest) return `${kept.slice(0, longest).replace(/ [\w'-]*$/, "")}…`;
  return all.length <= words ? kept : `${kept}…`;
}

/** On average; a text without blanks would go on for ever. */
const LONGEST_WORD = 12;

/** An error in few words: of `the answer is no valid read_ok: /value must be present`, the end says what is wrong. */
export function gist(text: string, words?: number): string {
  const kept = beginning(text, words);
  return kept.endsWith("…") ? beginning(text.replace(/^[^"{[]*: /, "… "), words) : kept;
}

/** The same in quotation marks, unless it has some itself, as JSON has. */
export function excerpt(text: string, words?: number): string {
  const kept = gist(text, words);
  return kept.includes('"') ? kept : JSON.stringify(kept);
}

/** `a read`, `an "ack"`. */
export function a(noun: string): string {
  return `${/^"?[aeiou]/i.test(noun) ? "an" : "a"} ${noun}`;
}

/** So many of a node's last lines of stderr are quoted. */
const LAST_LINES = 5;

/** What a node wrote to stderr last before a time, one detail a line. */
export function lastStderrLines(run: Run, node: string, until: Nanoseconds): readonly Phrase[] {
  const lines = (run.logs.get(node) ?? []).filter(({ at }) => at <= until);
  return lines
    .slice(-LAST_LINES)
    .map(({ at, line }) => phrase("detail-stderr", { node, at, line: quoted(line) }));
}

/** The ids of an operation's request and reply, as far as they are known. */
export function messagesOf(run: Run, index: number): readonly number[] {
  const { request, reply } = run.operationEvents.get(index) ?? {};
  return [request, reply].filter((id) => id !== undefined);
}

/** Avoids "n1 asked n1": a node that is already the subject of the sentence becomes "it". */
export function nameOrIt(node: string, subject: string): string {
  return node === subject ? "it" : node;
}

/** `n2's`, or `its` if the node is already the subject of the sentence. */
export function possessiveOrIts(node: string, subject: string): string {
  return node === subject ? "its" : `${node}'s`;
}
