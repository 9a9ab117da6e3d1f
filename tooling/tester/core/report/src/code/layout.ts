/**
 * Arranges the selected lines as rows, for the terminal and the page.
 *
 * On each node, rows are sorted by `order`, the sequence number of an executed line. A *passage* is a
 * sequence of rows from one execution. If another execution ran while the first was waiting, the first is
 * split into several passages, and the line that waited may appear in two of them.
 */
import type { ExecutedLine, Execution, RunCode } from "@gossip-glomers/trace";
import { placeArrivals } from "./arrivals.ts";
import type { Excerpt } from "./fold-loops.ts";
import { type Nesting, nestLines } from "./nesting.ts";

export interface Passage {
  readonly excerpt: Excerpt;
  /** Whether an earlier passage shows the same execution. */
  readonly isResumed: boolean;
  /** The `order` of the first row. */
  readonly start: number;
  /** Whether this is the execution's last passage. */
  readonly isLast: boolean;
  /** The function of the first row. Empty if it is anonymous or unknown. */
  readonly functionName: string;
  readonly rows: readonly Row[];
  /** The passage covers the execution's lines whose `order` is between these two values, both exclusive. */
  readonly bounds: readonly [number, number];
}

export type Row = LineRow | ArrivalRow;

export interface LineRow extends Nesting, Entry {
  readonly kind: "line";
  /** Whether lines of the execution were omitted just before this one. */
  readonly hasGap: boolean;
}

/** Replies that arrived after later lines had run. */
interface ArrivalRow {
  readonly kind: "arrival";
  /** The line that sent the requests. */
  readonly line: ExecutedLine;
  readonly ids: readonly number[];
  readonly indent: string;
}

interface Entry {
  readonly line: ExecutedLine;
  /** The part of `line` that ran at this point. A line has two entries if other code ran while it waited. */
  readonly part: ExecutedLine;
  /** False for the first of two entries. */
  readonly isFinal: boolean;
}

export function layOut(excerpts: readonly Excerpt[], code: RunCode): Passage[] {
  const passages = excerpts.flatMap((excerpt) => {
    const others = excerpts.filter(
      (other) => other !== excerpt && other.execution.node === excerpt.execution.node,
    );
    const otherOrders = others
      .flatMap((other) => listEntries(other, excerpts))
      .map(({ part }) => getOrder(part));
    return splitIntoPassages(excerpt, listEntries(excerpt, excerpts), otherOrders, code);
  });
  return passages.sort((a, b) => a.start - b.start);
}

/** Returns all recorded lines in a passage's range, including those that the listing omits. */
export function listRecordedLines({ excerpt, bounds: [from, to] }: Passage): ExecutedLine[] {
  return excerpt.execution.lines.filter((line) => from < getOrder(line) && getOrder(line) < to);
}

/** Returns a passage's rows with no line omitted. */
export function expandPassage({ excerpt, bounds }: Passage, code: RunCode): Row[] {
  const [from, to] = bounds;
  const whole = { ...excerpt, lines: excerpt.execution.lines };
  const passages = splitIntoPassages(whole, listEntries(whole, [whole], bounds), bounds, code);
  return passages.flatMap(({ rows, start }) => (from < start && start < to ? rows : []));
}

function nameFunction(rows: readonly Row[], { tree }: Excerpt): string {
  const first = rows.find((row) => row.kind === "line");
  return (first && tree.getCall(first.line)?.name) ?? "";
}

function getStart(rows: readonly Row[]): number {
  return getOrder(rows.find((row) => row.kind === "line")?.part);
}

function getOrder(line: ExecutedLine | undefined): number {
  return line?.order ?? 0;
}

/**
 * Returns an excerpt's entries in order. A line is split in two if another listed line ran while it waited.
 *
 * @param cuts - further values of `order` at which a waiting line must be split
 */
function listEntries(
  { execution, lines, tree }: Excerpt,
  all: readonly Excerpt[],
  cuts: readonly number[] = [],
): Entry[] {
  const onNode = all
    .filter((other) => other.execution.node === execution.node)
    .flatMap((other) => other.lines);
  const entries = lines.flatMap((line): Entry[] => {
    const end = line.resumption?.order ?? 0;
    const isDuringWait = (order = 0): boolean => getOrder(line) < order && order < end;
    // The functions that this line called do not split it, unless it sent a message after they had run. That
    // message would otherwise appear too early.
    const sendsLate = (line.resumption?.messages.length ?? 0) > 0;
    const ranDuringWait = (other: ExecutedLine): boolean =>
      (isDuringWait(other.order) || isDuringWait(other.resumption?.order)) &&
      (sendsLate || !tree.listAncestors(other).includes(line));
    const wasInterleaved = end > 0 && (cuts.some(isDuringWait) || onNode.some(ranDuringWait));
    return wasInterleaved ? splitLine(line) : [{ line, part: line, isFinal: true }];
  });
  return entries.sort((a, b) => getOrder(a.part) - getOrder(b.part));
}

/** Splits a line at its wait, unless it did nothing afterwards. */
function splitLine(line: ExecutedLine): Entry[] {
  const { resumption, waited, isFalse, logged: _, ...fields } = line;
  const lateValues = line.values.filter(({ name }) => resumption?.values.includes(name));
  const firstLate = line.messages.findIndex((id) => resumption?.messages.includes(id));
  const hasLateEffect = lateValues.length > 0 || firstLate >= 0 || line.interference?.includes("resumes");
  if (resumption === undefined || !hasLateEffect) return [{ line, part: line, isFinal: true }];
  const earlyCount = firstLate < 0 ? line.messages.length : firstLate;
  const before = {
    ...line,
    isFalse: false,
    values: line.values.filter((value) => !lateValues.includes(value)),
    messages: line.messages.slice(0, earlyCount),
    facts: [],
  };
  const after = {
    ...fields,
    ...(isFalse && { isFalse }),
    order: resumption.order,
    isResumed: true,
    values: lateValues,
    messages: line.messages.slice(earlyCount),
  };
  return [
    { line, part: before, isFinal: false },
    { line, part: after, isFinal: true },
  ];
}

/** @param otherOrders - the `order` of each row that belongs to another execution on the node */
function splitIntoPassages(
  excerpt: Excerpt,
  entries: readonly Entry[],
  otherOrders: readonly number[],
  code: RunCode,
): Passage[] {
  const isInterrupted = (from: number, to: number): boolean =>
    otherOrders.some((order) => from < order && order < to);
  const parts = entries.map(({ part }) => part);
  const startsPassage = (index: number): boolean =>
    index === 0 || isInterrupted(getOrder(parts[index - 1]), getOrder(parts[index]));
  const lines = entries.map(({ line }) => line);
  const nestings = nestLines(lines, excerpt, startsPassage, code);
  const arrivals = placeArrivals(excerpt, parts, isInterrupted);
  const arrived = new Set(arrivals.map(({ id }) => id));
  const gaps = findGaps(excerpt.execution, excerpt.lines);

  function listArrivalRows(index: number): Row[] {
    const here = arrivals.filter((arrival) => arrival.index === index);
    return [...Map.groupBy(here, ({ sender }) => sender)].map(([line, replies]) => ({
      kind: "arrival",
      line,
      ids: replies.map(({ id }) => id),
      indent: nestings[lines.indexOf(line)]?.indent ?? "",
    }));
  }

  const passages: Row[][] = [];
  for (const [index, entry] of entries.entries()) {
    if (startsPassage(index)) passages.push([]);
    const part = { ...entry.part, messages: entry.part.messages.filter((id) => !arrived.has(id)) };
    const hasGap = gaps.has(entry.line) && part.order === entry.line.order;
    const nesting = nestings[index] ?? { indent: "", heading: null };
    passages.at(-1)?.push(...listArrivalRows(index), { kind: "line", ...entry, ...nesting, part, hasGap });
  }
  passages.at(-1)?.push(...listArrivalRows(entries.length));
  // Each passage ends at the last row of another execution before the next passage.
  const cuts = passages
    .slice(1)
    .map((rows) => Math.max(...otherOrders.filter((order) => order < getStart(rows))));
  return passages.map((rows, index) => ({
    excerpt,
    rows,
    functionName: nameFunction(rows, excerpt),
    start: getStart(rows),
    isResumed: index > 0,
    isLast: index === cuts.length,
    bounds: [cuts[index - 1] ?? -1, cuts[index] ?? Number.POSITIVE_INFINITY],
  }));
}

/** Returns the listed lines that follow omitted ones. Ignores `plumbing` lines before the handler. */
function findGaps({ lines: all }: Execution, listed: readonly ExecutedLine[]): ReadonlySet<ExecutedLine> {
  const gaps = new Set<ExecutedLine>();
  let next = all.findIndex(({ role }) => role !== "plumbing");
  for (const line of listed) {
    const index = all.indexOf(line);
    if (index > Math.max(next, 0)) gaps.add(line);
    // A condition that `addRustConditions` added is missing from the recorded lines.
    if (index !== -1) next = index + 1;
  }
  return gaps;
}

/** Whether the execution ran more of its own lines after the last listed one. */
export function hasFinalGap({ execution, lines }: Excerpt): boolean {
  const last = execution.lines.findLastIndex((line) => lines.includes(line));
  return execution.lines.slice(last + 1).some(({ role }) => role !== "plumbing");
}
