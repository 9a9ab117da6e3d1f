/** Indents each listed line by its calls and blocks, and says where a function's lines begin. */
import type { ExecutedLine, Execution, RunCode } from "@gossip-glomers/trace";
import { formatSource } from "../format.ts";
import { measureDepths, quoteSource } from "./describe-code.ts";
import type { Excerpt } from "./fold-loops.ts";
import type { TreeCall } from "./line-tree.ts";

const BLOCK_INDENT = "  ";
const CALL_INDENT = "│ ";
/** A wider margin would leave no room for code in 80 columns, so it keeps only its bars. */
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
  const getRecordedCall = (line: ExecutedLine): TreeCall | undefined =>
    line.call === undefined ? undefined : tree.getCall(line);
  const depths = new Map<ExecutedLine, number>();
  for (const inCall of Map.groupBy(lines, getRecordedCall).values()) {
    const measured = measureDepths(code, inCall);
    for (const [index, line] of inCall.entries()) depths.set(line, measured[index] ?? 0);
  }

  const callers = new Map<ExecutedLine, ExecutedLine | undefined>();
  const margins = new Map<ExecutedLine, string>();
  const indentBlocks = (line: ExecutedLine): string => BLOCK_INDENT.repeat(depths.get(line) ?? 0);
  for (const line of lines) {
    const isListedCaller = (other: ExecutedLine): boolean => margins.has(other) && other.call !== line.call;
    const caller = getRecordedCall(line) && tree.listAncestors(line).find(isListedCaller);
    callers.set(line, caller);
    margins.set(
      line,
      caller === undefined ? "" : `${margins.get(caller)}${indentBlocks(caller)}${CALL_INDENT}`,
    );
  }
  const isDeep = [...margins.values()].some(({ length }) => length > MAX_MARGIN_COLUMNS);

  const begun = new Set<TreeCall | undefined>();
  return lines.map((line, index) => {
    const call = tree.getCall(line);
    const caller = callers.get(line);
    const fullMargin = margins.get(line) ?? "";
    const margin = isDeep
      ? fullMargin.trimStart().replace(/ +/g, " ").slice(0, MAX_MARGIN_COLUMNS)
      : fullMargin;
    const above = startsPassage(index) ? undefined : lines[index - 1];
    const hasBegun = begun.has(call);
    begun.add(call);
    let text: string | null = null;
    if (above !== undefined && execution.calls === undefined) {
      text = describeThread(line, above, execution);
    } else if (above !== undefined && call?.name !== undefined) {
      const isOpen = tree.listCalls(above).includes(call);
      if (hasBegun !== isOpen) text = describeReturn(call);
      else if (!hasBegun) text = describeEntry(call, caller, above, code);
    }
    const heading = text === null ? null : { indent: margin, text };
    return { indent: margin + indentBlocks(line), heading };
  });
}

/** Returns null if the function directly follows its caller, and has no name that the caller's row lacks. */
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

/** Without recorded calls, we cannot tell which of several threads with the same code continues the row above. */
function describeThread(line: ExecutedLine, above: ExecutedLine, { lines }: Execution): string | null {
  const isTwin = (other: ExecutedLine): boolean =>
    other.thread !== line.thread && formatSource(other) === formatSource(line);
  return above.thread !== line.thread && lines.some(isTwin) ? "in one of several concurrent calls" : null;
}
