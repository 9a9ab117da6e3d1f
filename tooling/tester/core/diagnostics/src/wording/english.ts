/** Grammar for the wording tables: plurals, articles, pronouns and lists of nodes. */

/** `1 message`, `2 messages` */
export function pluralize(count: number, singular: string): string {
  return `${count} ${count === 1 ? singular : `${singular}s`}`;
}

/** `once`, `twice`, `3 times` */
export function formatTimes(times: number): string {
  return ["never", "once", "twice"][times] ?? `${times} times`;
}

/** `a read`, `an "ack"` */
export function withArticle(noun: string): string {
  return `${/^"?[aeiou]/i.test(noun) ? "an" : "a"} ${noun}`;
}

export function capitalize(text: string): string {
  return text.slice(0, 1).toUpperCase() + text.slice(1);
}

/** Avoids "n1 asked n1": a node that is already the subject of the sentence becomes "it". */
export function nameOrIt(node: string, subject: string): string {
  return node === subject ? "it" : node;
}

/** Sorts `n9` before `n10`. `localeCompare` could do that, but its first call takes about 10 ms. */
export function compareNodeNames(a: string, b: string): number {
  const prefixA = a.replace(/\d+$/, "");
  const prefixB = b.replace(/\d+$/, "");
  if (prefixA !== prefixB) return prefixA < prefixB ? -1 : 1;
  if (a.length !== b.length) return a.length - b.length;
  return Number(a > b) - Number(a < b);
}

/** More names would make a headline hard to read. */
const MAX_LISTED_NODES = 3;

/** `n0`, `n0 and n3`, `n0, n1 and n2`. More nodes are counted: `19 nodes`, or `19 of 25 nodes`. */
export function listNodes(
  nodes: Iterable<string>,
  clusterSize?: number,
  conjunction: "and" | "or" = "and",
): string {
  const names = [...new Set(nodes)].sort(compareNodeNames);
  if (names.length > MAX_LISTED_NODES)
    return clusterSize === undefined ? `${names.length} nodes` : `${names.length} of ${clusterSize} nodes`;
  const last = names.pop() ?? "nobody";
  return names.length === 0 ? last : `${names.join(", ")} ${conjunction} ${last}`;
}

/** `a`, `a and b`, `a, b and c` */
export function joinWithAnd(items: readonly string[]): string {
  return items.length < 2 ? items.join("") : `${items.slice(0, -1).join(", ")} and ${items.at(-1)}`;
}

/** Adds a full stop unless the text already ends in punctuation, as quoted output may. */
export function endSentence(text: string): string {
  return /[.?!…]$/.test(text) ? text : `${text}.`;
}
