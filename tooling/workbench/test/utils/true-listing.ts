/**
 * Checks a printed listing against its recording. Within one node, statements must appear in the order in
 * which they ran. Statements that are shown as one call, or as one turn of a loop, must belong to one.
 */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { ExecutedLine, RunCode } from "@gossip-glomers/history";

const TITLE =
  /^ {2}(n\d+) (?:(?:handles|resumes its work on|resumes background work that) message (\d+)|runs at|resumes its work from)/;
const STATEMENT = /^([ ▶]) [ ⋮] (\S+):(\d+) ([ │]*)([^ │←].*)/;
const HEADING = /^[ │]+(back )?in [^#/]*:$/;

export interface ListedRow {
  readonly node: string;
  readonly message: number | null;
  /** Counts the titles above the row. */
  readonly passage: number;
  readonly file: string;
  readonly line: number;
  readonly isMarked: boolean;
  /** The number of calls around the row. */
  readonly depth: number;
  /** Whether a title or a heading says that the row belongs to another call than those above. */
  readonly changesCall: boolean;
  /** The code and its notes. */
  text: string;
}

export function parseListing(out: string): ListedRow[] {
  const rows: ListedRow[] = [];
  let title: RegExpExecArray | null = null;
  let passage = 0;
  let changesCall = false;
  for (const printed of out.split("\n")) {
    const [, mark, file, line, indent = "", text = ""] = STATEMENT.exec(printed) ?? [];
    const above = rows.at(-1);
    if (TITLE.test(printed) || printed === "") {
      title = TITLE.exec(printed);
      passage += 1;
      changesCall = true;
    } else if (HEADING.test(printed)) {
      changesCall = true;
    } else if (title !== null && file !== undefined) {
      const [, node = "", id] = title;
      const message = id === undefined ? null : Number(id);
      const depth = indent.split("│").length - 1;
      rows.push({
        node,
        message,
        passage,
        file,
        line: Number(line),
        isMarked: mark === "▶",
        depth,
        changesCall,
        text,
      });
      changesCall = false;
    } else if (above?.passage === passage) {
      above.text += printed;
    }
  }
  return rows;
}

/** Returns the nodes whose rows are no true excerpt of the latest run in `folder`. */
export function findFalseListings(out: string, folder: string): string[] {
  const path = join(folder, "store/latest", /^Shrunk run/m.test(out) ? "shrunk" : "", "code.json");
  const { executions, sources }: RunCode = JSON.parse(readFileSync(path, "utf8"));
  const rows = parseListing(out);
  const nodes = [...new Set(rows.map(({ node }) => node))];
  return nodes.filter((name) => {
    const isOnNode = ({ node }: { readonly node: string }): boolean => node === name;
    return !canMatch(rows.filter(isOnNode), { executions: executions.filter(isOnNode), sources }, 0, []);
  });
}

/** @param stack - the latest line that is shown at each depth */
function canMatch(
  [row, ...rest]: readonly ListedRow[],
  code: RunCode,
  after: number,
  stack: readonly (ExecutedLine | undefined)[],
): boolean {
  if (row === undefined) return true;
  const handlers = code.executions.filter(({ message }) => message === row.message);
  return handlers.some(({ lines }) =>
    lines.some((line) => {
      const order = (/\bresumed\b/.test(row.text) ? line.resumption?.order : line.order) ?? 0;
      if (order <= after || !agrees(row, line)) return false;
      const above = row.changesCall ? undefined : stack[row.depth];
      if (above?.call !== undefined && line.call !== undefined && !continuesTurn(above, line, lines, code))
        return false;
      const outer = Array.from({ length: row.depth }, (_, depth) => stack[depth]);
      const isLast = rest[0]?.passage !== row.passage;
      return canMatch(rest, code, order, isLast ? [] : [...outer, line]);
    }),
  );
}

/** Whether two lines ran in one call, and no loop around `line` began another turn between them. */
function continuesTurn(
  above: ExecutedLine,
  line: ExecutedLine,
  lines: readonly ExecutedLine[],
  { sources }: RunCode,
): boolean {
  if (!lines.includes(above) || above.call !== line.call) return false;
  const source = sources.find(({ file }) => file === line.file)?.text.split("\n") ?? [];
  const indents = source.map((text) => (text.trim() === "" ? Number.POSITIVE_INFINITY : text.search(/\S/)));
  const isInBody = (header: ExecutedLine, { line: number }: ExecutedLine): boolean =>
    header.line < number &&
    indents.slice(header.line, number).every((indent) => indent > (indents[header.line - 1] ?? 0));
  return !lines
    .slice(lines.indexOf(above) + 1, lines.indexOf(line))
    .some(
      (other) =>
        other.action === "pass" &&
        other.call === line.call &&
        other.line <= above.line &&
        isInBody(other, line),
    );
}

/** Whether the row has the line's place, and none of its plain values contradicts the line. */
function agrees(row: ListedRow, { file, line, values }: ExecutedLine): boolean {
  if (!file.endsWith(row.file) || line !== row.line) return false;
  const printed = [...row.text.matchAll(/(?:\/\/|#|,) (\w+) = (\d+|true|false|"\w*")(?=,| \(was|$)/g)];
  return printed.every(([, name, text]) =>
    values.some((value) => value.name === name && value.text === text),
  );
}
