/**
 * Infers what a line did from the values that it printed. A recording keeps only the text of each value, such
 * as `[1, 2, …8 more]`, so these functions compare texts and allow for truncation.
 */
import { isSameText } from "@gossip-glomers/trace";
import type { DraftLine, RunRecords } from "./drafts.ts";

/**
 * Whether a write left its target unchanged. For example, gossip may repeat a merge long after the first
 * merge changed the state.
 */
export function isNoOpWrite({ before, values }: DraftLine): boolean {
  return values.some(({ name, text }) => name === before?.name && isSameText(text, before.text));
}

/** Returns the text of an assignment's target after the write, if it was printed. */
export function findTextAfter({ before, values }: DraftLine): string | undefined {
  return values.find(({ name }) => name === before?.name)?.text;
}

export function isTruncated(text: string): boolean {
  return /…|\d entries/.test(text);
}

/**
 * Counts a value's copies in a printed collection. A plain number does not count, as it may match by chance.
 */
export function countCopies(text: string, value: string): number {
  if (!text.includes(value) || !/[[{]/.test(text)) return 0;
  const elements = text.replace(/…\d+ more|\d+ entries/g, "").split(/[^\w.-]+/);
  return elements.filter((element) => element === value).length;
}

export function holdsValue(text: string, value: string): boolean {
  return countCopies(text, value) > 0;
}

/** Whether one of the line's variables equals or contains the value that a read lacks. */
export function holdsMissingValue({ values }: DraftLine, { value, isValueMissing }: RunRecords): boolean {
  if (value === undefined || isValueMissing !== true) return false;
  return values.some(({ text }) => text === value || holdsValue(text, value));
}

/**
 * Whether one of the line's variables holds the failing key or value. Only lines that handle a `cited`
 * message count.
 */
export function holdsFailingValue({ draft, values }: DraftLine, { cited, value }: RunRecords): boolean {
  if (value === undefined || draft.message === null || !cited.has(draft.message)) return false;
  return values.some(({ text }) => text === value || text === `"${value}"`);
}

/**
 * Determines what an assignment did to the missing value. Returns "keeps" if the target may now contain the
 * value, and "erases" if the assignment removed the value.
 */
export function findEffect(
  store: DraftLine,
  { value, isValueMissing }: RunRecords,
): "keeps" | "erases" | undefined {
  const { before } = store;
  if (value === undefined || isValueMissing !== true) return undefined;
  const after = findTextAfter(store);
  if (before === undefined || after === undefined) return undefined;
  if (holdsValue(after, value)) return "keeps";
  // Long collections are truncated, so the value may be in the hidden part. Assume that it is, if the
  // collection changed.
  if (isTruncated(after)) return isSameText(after, before.text) ? undefined : "keeps";
  // In `log := logs[key]; log[0] = 5; logs[key] = log`, the final store appears to change nothing. For such a
  // write-back, compare with the value that was loaded earlier.
  const isWriteBack = /[[{]/.test(after) && isSameText(after, before.text);
  const earlierTexts = isWriteBack ? listLoadedTexts(store) : [before.text];
  return earlierTexts.some((text) => holdsValue(text, value)) ? "erases" : undefined;
}

/**
 * Given a store such as `logs[key] = log`, finds the thread's earlier loads, such as `log := logs[key]`.
 * Returns the loaded values.
 */
function listLoadedTexts({ draft, thread, order, statement: { writes } }: DraftLine): string[] {
  const loads = draft.lines.filter(
    (line) =>
      line.order < order &&
      line.thread === thread &&
      (line.statement.action === "copy" || line.statement.action === "compute") &&
      line.statement.writes.length === 0 &&
      line.statement.reads.some((name) => writes.includes(name)),
  );
  return loads.flatMap(({ values }) => values.map(({ text }) => text));
}
