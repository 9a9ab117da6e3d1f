/**
 * Checks a printed listing against its recording. Within one node, statements must appear in the order in
 * which they ran. Statements that are shown as one call, or as one turn of a loop, must belong to one.
 * The listing must also agree with the diagram, and with itself: see `findUnlistedMark` and
 * `findUnlistedWrites`.
 */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { ExecutedLine, Execution, RunCode } from "@gossip-glomers/trace";

const TITLE =
  /^ {2}(n\d+) (?:(?:handles|resumes its work on|resumes background work that) message (\d+)|(?:runs at|resumes its work from) ([\d.]+) s)/;
const STATEMENT = /^([ ▶]) [ ⋮] (\S+):(\d+) ([ │]*)([^ │←].*)/;
const HEADING = /^[ │]+(back )?in [^#/]*:$/;
/** The marked step of a diagram. Its sentence may continue on rows that have no time. */
const MARKED_STEP = /^▶ +\d+\.\d+ (?:.|\n {8})*?\(message (\d+)/m;

export interface ListedRow {
  readonly node: string;
  readonly message: number | null;
  /** The start of an execution that handles no message, in seconds. */
  readonly start: number | null;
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
      const [, node = "", id, start] = title;
      const message = id === undefined ? null : Number(id);
      const depth = indent.split("│").length - 1;
      rows.push({
        node,
        message,
        start: start === undefined ? null : Number(start),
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

/** Returns what is wrong with the listing of the latest run in `folder`. */
export function findFalseListings(out: string, folder: string): string[] {
  const path = join(folder, "store/latest", /^Shrunk run/m.test(out) ? "shrunk" : "", "code.json");
  const { executions, sources }: RunCode = JSON.parse(readFileSync(path, "utf8"));
  const rows = parseListing(out);
  const problems = findUnlistedMark(out, rows, executions);
  for (const name of new Set(rows.map(({ node }) => node))) {
    const isOnNode = ({ node }: { readonly node: string }): boolean => node === name;
    if (!canMatch(rows.filter(isOnNode), { executions: executions.filter(isOnNode), sources }, 0, []))
      problems.push(`The rows of ${name} are no true excerpt`);
    problems.push(...findUnlistedWrites(rows.filter(isOnNode), executions));
  }
  return problems;
}

function belongsTo(row: ListedRow, { node, message, at }: Execution): boolean {
  const startsThen = row.start === null || row.start === Number((at / 1e9).toFixed(3));
  return row.node === node && row.message === message && startsThen;
}

/** If the step that the diagram marks has recorded code, the listing includes that very execution. */
function findUnlistedMark(
  out: string,
  rows: readonly ListedRow[],
  executions: readonly Execution[],
): string[] {
  const id = Number(MARKED_STEP.exec(out)?.[1]);
  const involved = executions.filter(
    ({ message, lines }) => message === id || lines.some(({ messages }) => messages.includes(id)),
  );
  const isListed = involved.some((execution) => rows.some((row) => belongsTo(row, execution)));
  return involved.length === 0 || isListed ? [] : [`The execution of the marked message ${id} is not listed`];
}

/**
 * If a node's rows show a write of a variable, and then a read with another value, the last write is missing.
 * A read is exempt if it may enclose a write of the variable. Otherwise each write that is listed for this
 * reason would require the one before it.
 */
function findUnlistedWrites(rows: readonly ListedRow[], executions: readonly Execution[]): string[] {
  const listVisits = (row: ListedRow): ExecutedLine[] =>
    executions
      .filter((execution) => belongsTo(row, execution))
      .flatMap(({ lines }) => lines.filter((line) => agrees(row, line)));
  const listWrites = (row: ListedRow): string[] => listVisits(row).flatMap(({ writes = [] }) => writes);
  const written = new Map<string, Value | undefined>();
  const problems: string[] = [];
  for (const [index, row] of rows.entries()) {
    const visits = listVisits(row);
    const shown = listShownValues(row, visits);
    const rest = rows
      .slice(index)
      .filter(({ message, start }) => message === row.message && start === row.start);
    const mayEnclose = visits.some(opensBlock) || (rest[1]?.depth ?? 0) > row.depth;
    const updated = new Set((mayEnclose ? rest : [row]).flatMap(listWrites));
    for (const state of new Set(visits.flatMap(({ reads = [] }) => reads))) {
      const before = written.get(state);
      if (before === undefined || updated.has(state)) continue;
      const last = findLastRecordedWrite(executions, row.node, visits, state);
      const isRecorded = ({ text }: Value): boolean =>
        last?.values.some((stored) => stored.name === before.name && holds(stored, text)) === true;
      const isMissing = (value: Value): boolean => {
        if (value.name === before.name && isNamedAfter(value.name, state)) {
          // The recorder keeps a sample of the executions, which may lack the write before an update.
          const isUpdate = rest.flatMap(listWrites).includes(state);
          return toOutermost(value.text) !== toOutermost(before.text) && (!isUpdate || isRecorded(value));
        }
        // A local variable counts as a lookup only if the last write contains its value.
        const isLocal = visits.some(({ assigns }) => assigns?.includes(value.name));
        return isLocal && isRecorded(value) && !holds(before, value.text);
      };
      const read = shown.find(isMissing);
      if (read !== undefined)
        problems.push(
          `Line ${row.line} reads ${read.name} = ${read.text}, but the last listed write left ${before.text}`,
        );
    }
    for (const state of listWrites(row)) {
      const whole = shown.find(({ name }) => isNamedAfter(name, state));
      written.set(state, whole ?? shown.find(({ before }) => before !== undefined));
    }
  }
  return problems;
}

type Value = ExecutedLine["values"][number];

function opensBlock({ action, isFalse }: ExecutedLine): boolean {
  return action === "guard"
    ? isFalse !== true
    : action === "branch" || action === "check" || action === "pass";
}

/** Whether a value's name is that of a variable, or of a field such as `self.total` or `r.total`. */
function isNamedAfter(name: string, state: string): boolean {
  return name.replace(/^\w+\./, ".") === state;
}

/** Whether a stored value is `text`, or contains it as an element. Keys do not count. */
function holds(stored: Value, text: string): boolean {
  return stored.text === text || [",", "}", "]"].some((end) => stored.text.includes(text + end));
}

function findLastRecordedWrite(
  executions: readonly Execution[],
  node: string,
  reads: readonly ExecutedLine[],
  state: string,
): ExecutedLine | undefined {
  const readAt = Math.min(...reads.map(({ order = 0 }) => order));
  return executions
    .filter((execution) => execution.node === node)
    .flatMap(({ lines }) =>
      lines.filter(({ writes, order = 0 }) => writes?.includes(state) && order < readAt),
    )
    .sort((a, b) => (a.order ?? 0) - (b.order ?? 0))
    .at(-1);
}

/** Returns the values that the row shows in full. */
function listShownValues(row: ListedRow, visits: readonly ExecutedLine[]): Value[] {
  const notes = `${row.text.replace(/ +(│ +)*(\/\/|#) /g, ", ")},`;
  // The listing omits the note of an assignment such as `role = "leader";`, whose code shows the value.
  const isShown = ({ name, text }: Value): boolean =>
    [",", " (was"].some((end) => notes.includes(`, ${name} = ${text}${end}`)) ||
    row.text.replace(/;$/, "") === `${name} = ${text}`;
  return visits.flatMap(({ values }) => values).filter(isShown);
}

/**
 * Omits nested objects, because a write through an alias may have no name in the recording. Sorts the rest,
 * because Go shuffles maps.
 */
function toOutermost(text: string): string {
  let depth = 0;
  let outermost = "";
  for (const character of text) {
    if ("[{(".includes(character)) depth += 1;
    if (depth <= 1 || ("[{(".includes(character) && depth === 2)) outermost += character;
    if ("]})".includes(character)) depth -= 1;
  }
  return outermost.split(/[{} ]/).sort().join(" ").trim();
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
