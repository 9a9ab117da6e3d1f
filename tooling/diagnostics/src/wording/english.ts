/** Small pieces of sentences that many findings need: times, counts, names of nodes, quotations, values. */

/** `1 message`, `2 messages`. */
export function pluralize(number: number, singular: string, plural: string = `${singular}s`): string {
  return `${number} ${number === 1 ? singular : plural}`;
}

/** `once`, `twice`, `3 times`. */
export function formatTimes(times: number): string {
  return ["never", "once", "twice"][times] ?? `${times} times`;
}

/** More names are told as a number. */
const MOST_NAMES = 3;

/** Sorts `n9` before `n10`. `localeCompare` can do it, too, but needs some 10 ms for its first comparison. */
export function compareNodeNames(one: string, other: string): number {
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
export function listNodes(names: Iterable<string>, of?: number): string {
  const sorted = [...new Set(names)].sort(compareNodeNames);
  const last = sorted.pop() ?? "nobody";
  if (sorted.length >= MOST_NAMES) return `${sorted.length + 1}${of === undefined ? "" : ` of ${of}`} nodes`;
  return sorted.length === 0 ? last : `${sorted.join(", ")} and ${last}`;
}

/** The text with a capital at its start, for the start of a sentence. */
export function capitalize(text: string): string {
  return text.slice(0, 1).toUpperCase() + text.slice(1);
}

/** `a read`, `an "ack"`. */
export function withArticle(noun: string): string {
  return `${/^"?[aeiou]/i.test(noun) ? "an" : "a"} ${noun}`;
}

/** Avoids "n1 asked n1": a node that is already the subject of the sentence becomes "it". */
export function nameOrIt(node: string, subject: string): string {
  return node === subject ? "it" : node;
}

/** `n2's`, or `its` if the node is already the subject of the sentence. */
export function possessiveOrIts(node: string, subject: string): string {
  return node === subject ? "its" : `${node}'s`;
}
