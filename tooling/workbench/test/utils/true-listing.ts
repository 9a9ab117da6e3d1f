/**
 * Checks a printed listing against its recording. Within one node, statements must appear in the order in
 * which they ran, and statements that are shown as one call must belong to one call.
 */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { ExecutedLine, Execution, RunCode } from "@gossip-glomers/history";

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
  const { executions }: RunCode = JSON.parse(readFileSync(path, "utf8"));
  const rows = parseListing(out);
  const nodes = [...new Set(rows.map(({ node }) => node))];
  return nodes.filter((name) => {
    const isOnNode = ({ node }: { readonly node: string }): boolean => node === name;
    return !canMatch(rows.filter(isOnNode), executions.filter(isOnNode), 0, []);
  });
}

/** @param stack - the call that is shown at each depth */
function canMatch(
  [row, ...rest]: readonly ListedRow[],
  executions: readonly Execution[],
  after: number,
  stack: readonly unknown[],
): boolean {
  if (row === undefined) return true;
  const handlers = executions.filter(({ message }) => message === row.message);
  return handlers.some(({ lines, calls }) =>
    lines.some((line) => {
      const order = (/\bresumed\b/.test(row.text) ? line.resumption?.order : line.order) ?? 0;
      const call = calls?.[line.call ?? -1];
      const shownCall = row.changesCall ? undefined : stack[row.depth];
      if (order <= after || !agrees(row, line) || (call && shownCall && call !== shownCall)) return false;
      const outer = Array.from({ length: row.depth }, (_, depth) => stack[depth]);
      const isLast = rest[0]?.passage !== row.passage;
      return canMatch(rest, executions, order, isLast ? [] : [...outer, call]);
    }),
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
