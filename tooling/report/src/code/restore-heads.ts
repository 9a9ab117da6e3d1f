/**
 * Restores context after loop folding, so that each listed line comes after the condition or call that led to
 * it.
 */
import { type ExecutedLine, groupBy } from "@gossip-glomers/history";
import { formatSource } from "../format.ts";
import type { Excerpt } from "./fold-loops.ts";
import { listStatements } from "./lines.ts";
import type { Outline } from "./outline.ts";

/**
 * A listed line, such as a `continue`, may come from a different iteration. Adds the condition and loop
 * header from that iteration.
 */
export function restoreHeads({ execution, lines }: Excerpt, outline: Outline): ExecutedLine[] {
  const statements = listStatements(execution);
  const positions = new Map(statements.map((line, index) => [line, index]));
  const getPosition = (line: ExecutedLine): number => positions.get(line) ?? 0;
  const visits = groupBy(statements, formatSource);
  const restored = new Set(lines);

  function listEarlierVisits(line: ExecutedLine, number: number): ExecutedLine[] {
    const all = visits.get(formatSource({ file: line.file, line: number })) ?? [];
    return all.filter((visit) => visit.thread === line.thread && getPosition(visit) < getPosition(line));
  }

  function addHeads(line: ExecutedLine): void {
    const previous = listEarlierVisits(line, line.line).at(-1);
    for (const number of outline.locate(line).blocks) {
      const head = listEarlierVisits(line, number).findLast(opensBlock);
      if (head === undefined) continue;
      // Recordings of long loops have gaps. Stop if this block header may come from an earlier iteration.
      if (execution.omittedLineCount > 0 && previous && getPosition(previous) > getPosition(head)) return;
      restored.add(head);
    }
  }

  /**
   * Lists a calling line before the function it calls. In `for x in f()` or `if (f()) g()`, the line is
   * recorded both before and after `f` runs.
   */
  function moveAboveCallee(line: ExecutedLine): void {
    const start = opensStatement(line)
      ? undefined
      : listEarlierVisits(line, line.line).findLast(opensStatement);
    if (start === undefined) return;
    const next = statements[getPosition(start) + 1];
    if (next !== undefined && outline.calls(line, next)) positions.set(line, getPosition(start));
  }

  function addCaller(line: ExecutedLine): void {
    const isCaller = (other: ExecutedLine): boolean =>
      getPosition(other) < getPosition(line) && outline.calls(other, line);
    const caller = [...restored].some(isCaller) ? undefined : statements.findLast(isCaller);
    if (caller === undefined) return;
    restored.add(caller);
    addHeads(caller);
  }

  const listRestored = (): ExecutedLine[] => [...restored].sort((a, b) => getPosition(a) - getPosition(b));
  const listFirsts = (toKey: (line: ExecutedLine) => string): ExecutedLine[] =>
    [...groupBy(listRestored(), toKey).values()].flatMap((group) => group.slice(0, 1));
  lines.forEach(addHeads);
  listFirsts(formatSource).forEach(moveAboveCallee);
  listFirsts((line) => outline.locate(line).scope).forEach(addCaller);
  return addMissingConditions(listRestored(), execution.lines, outline);
}

/** Adds `if` lines whose bodies ran, because an optimized Rust build may not record the condition. */
function addMissingConditions(
  lines: readonly ExecutedLine[],
  recorded: readonly ExecutedLine[],
  outline: Outline,
): ExecutedLine[] {
  const known = new Set(recorded.map(formatSource));
  const completed: ExecutedLine[] = [];
  for (const line of lines) {
    const { file, order = 0 } = line;
    const blocks = file.endsWith(".rs") ? outline.locate(line).blocks : [];
    for (const number of blocks.toReversed()) {
      const place = { file, line: number };
      if (known.has(formatSource(place)) || !outline.locate(place).names.has("if")) continue;
      known.add(formatSource(place));
      completed.push({
        ...place,
        order,
        role: "normal",
        action: "branch",
        values: [],
        messages: [],
        facts: [],
        visits: [],
      });
    }
    completed.push(line);
  }
  return completed;
}

function opensStatement({ action }: ExecutedLine): boolean {
  return action === "loop" || action === "branch" || action === "guard";
}

function opensBlock(line: ExecutedLine): boolean {
  return opensStatement(line) || line.action === "pass" || line.action === "check";
}
