/** Repairs a folded execution, so that each line follows the visit of the condition or the call that led to it. */
import { type ExecutedLine, groupBy } from "@gossip-glomers/history";
import { formatSource } from "../format.ts";
import type { Excerpt } from "./fold-loops.ts";
import { listStatements } from "./lines.ts";
import type { Outline } from "./outline.ts";

/** A line that only another pass ran, such as a `continue`, brings that pass's condition and loop head along. */
export function restoreHeads({ execution, lines }: Excerpt, outline: Outline): ExecutedLine[] {
  const statements = listStatements(execution);
  const positions = new Map(statements.map((line, index) => [line, index]));
  const getPosition = (line: ExecutedLine): number => positions.get(line) ?? 0;
  const visits = groupBy(statements, formatSource);
  const findEarlierVisit = (
    line: ExecutedLine,
    number: number,
    fits: (visit: ExecutedLine) => boolean,
  ): ExecutedLine | undefined =>
    visits
      .get(formatSource({ file: line.file, line: number }))
      ?.findLast(
        (visit) => visit.thread === line.thread && getPosition(visit) < getPosition(line) && fits(visit),
      );

  const restored = new Set(lines);
  function addHeads(line: ExecutedLine): void {
    for (const number of outline.locate(line).blocks) {
      const head = findEarlierVisit(line, number, ({ action }) => action !== "lock");
      if (head !== undefined) restored.add(head);
    }
  }
  lines.forEach(addHeads);

  // In `for x in f()` and `if (f()) g()`, `f` runs between two visits of one line. List that line before `f`.
  for (const [first] of groupBy(
    statements.filter((line) => restored.has(line)),
    formatSource,
  ).values()) {
    if (first === undefined || opensStatement(first)) continue;
    const start = findEarlierVisit(first, first.line, opensStatement);
    const next = start && statements[getPosition(start) + 1];
    if (start !== undefined && next !== undefined && outline.calls(first, next))
      positions.set(first, getPosition(start));
  }

  const scopes = new Set<string>();
  for (const line of restored) {
    const { scope } = outline.locate(line);
    if (scopes.has(scope)) continue;
    scopes.add(scope);
    const isCaller = (other: ExecutedLine): boolean =>
      getPosition(other) < getPosition(line) && outline.calls(other, line);
    const caller = [...restored].some(isCaller) ? undefined : statements.findLast(isCaller);
    if (caller === undefined) continue;
    restored.add(caller);
    addHeads(caller);
  }
  return [...restored].sort((a, b) => getPosition(a) - getPosition(b));
}

function opensStatement({ action }: ExecutedLine): boolean {
  return action === "loop" || action === "branch" || action === "guard";
}
