/**
 * Indents the lines of a listing: with spaces for each enclosing block, and with a bar for each enclosing
 * call. Also adds a heading, such as "in flush" or "back in main", where the function changes.
 */
import type { ExecutedLine, Execution, RunCode } from "@gossip-glomers/trace";
import { formatSource } from "../format.ts";
import { measureDepths, quoteSource } from "./describe-code.ts";
import type { Excerpt } from "./fold-loops.ts";
import type { LineTree, TreeCall } from "./line-tree.ts";

const BLOCK_INDENT = "  ";
const CALL_INDENT = "│ ";
/** A wider margin would leave no room for code in 80 columns, so we reduce it to its bars. */
const MAX_MARGIN_COLUMNS = 12;

export interface Nesting {
  /** Spaces for the blocks around the line, and a bar for each call. */
  readonly indent: string;
  /** Null if the line starts a passage, or continues the call above it or one of that call's callers. */
  readonly heading: { readonly indent: string; readonly text: string } | null;
}

export function nestLines(
  lines: readonly ExecutedLine[],
  { execution, tree }: Excerpt,
  startsPassage: (index: number) => boolean,
  code: RunCode,
): Nesting[] {
  const placements = placeLines(lines, tree, code);
  const isDeep = [...placements.values()].some(({ margin }) => margin.length > MAX_MARGIN_COLUMNS);
  const begunCalls = new Set<TreeCall | undefined>();
  return lines.map((line, index) => {
    const { caller, margin: fullMargin = "", blockIndent = "" } = placements.get(line) ?? {};
    const margin = isDeep ? compressMargin(fullMargin) : fullMargin;
    const call = tree.getCall(line);
    const hasBegun = begunCalls.has(call);
    begunCalls.add(call);

    const above = startsPassage(index) ? undefined : lines[index - 1];
    let text: string | null = null;
    if (above !== undefined && execution.calls === undefined) {
      text = describeThread(line, above, execution);
    } else if (above !== undefined && call?.name !== undefined) {
      const containsAbove = tree.listCalls(above).includes(call);
      // A call resumes after unrelated rows, or has its first row after those of a function that it called.
      if (hasBegun !== containsAbove) text = describeReturn(call);
      else if (!hasBegun) text = describeEntry(call, caller, above, code);
    }
    const heading = text === null ? null : { indent: margin, text };
    return { indent: margin + blockIndent, heading };
  });
}

interface Placement {
  /** The nearest listed line that led to this line's call. */
  readonly caller: ExecutedLine | undefined;
  /** The indentation of the whole call. */
  readonly margin: string;
  /** The indentation of the line within its call. */
  readonly blockIndent: string;
}

function placeLines(
  lines: readonly ExecutedLine[],
  tree: LineTree,
  code: RunCode,
): ReadonlyMap<ExecutedLine, Placement> {
  const getRecordedCall = (line: ExecutedLine): TreeCall | undefined =>
    line.call === undefined ? undefined : tree.getCall(line);
  const depths = new Map<ExecutedLine, number>();
  for (const inCall of Map.groupBy(lines, getRecordedCall).values()) {
    const measured = measureDepths(code, inCall);
    for (const [index, line] of inCall.entries()) depths.set(line, measured[index] ?? 0);
  }

  const placements = new Map<ExecutedLine, Placement>();
  for (const line of lines) {
    const isListedCaller = (other: ExecutedLine): boolean =>
      placements.has(other) && other.call !== line.call;
    const caller = getRecordedCall(line) && tree.listAncestors(line).find(isListedCaller);
    const outer = caller && placements.get(caller);
    const margin = outer === undefined ? "" : outer.margin + outer.blockIndent + CALL_INDENT;
    placements.set(line, { caller, margin, blockIndent: BLOCK_INDENT.repeat(depths.get(line) ?? 0) });
  }
  return placements;
}

function compressMargin(margin: string): string {
  return margin.trimStart().replace(/ +/g, " ").slice(0, MAX_MARGIN_COLUMNS);
}

/**
 * Returns the heading for a call's first row. Returns null if the row above is the caller, and either names
 * the function or calls an anonymous one.
 */
function describeEntry(
  { name }: TreeCall,
  caller: ExecutedLine | undefined,
  above: ExecutedLine,
  code: RunCode,
): string | null {
  const isNamedAbove = quoteSource(code, above)
    .split(/[^\w$#]+/)
    .includes(name ?? "");
  if (caller === above) return name === "" || isNamedAbove ? null : `in ${name}`;
  return `in ${name || "a callback"}${caller === undefined ? "" : `, from line ${caller.line}`}`;
}

function describeReturn({ name, caller }: TreeCall): string {
  if (name !== "") return `back in ${name}`;
  return caller === undefined ? "back in the outer code" : "back in the callback";
}

/**
 * Returns a heading if the thread changes, and several threads ran this line. Without recorded calls, we
 * cannot tell which of them continues the row above.
 */
function describeThread(line: ExecutedLine, above: ExecutedLine, { lines }: Execution): string | null {
  const isInOtherThread = (other: ExecutedLine): boolean =>
    other.thread !== line.thread && formatSource(other) === formatSource(line);
  return above.thread !== line.thread && lines.some(isInOtherThread)
    ? "in one of several concurrent calls"
    : null;
}
