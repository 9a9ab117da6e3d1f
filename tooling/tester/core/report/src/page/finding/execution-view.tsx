/**
 * Shows the lines that one handler or timer executed, as a table with their messages and values. If the
 * listing selected only some lines, a button reveals the rest.
 */

import type { ExecutedLine, Execution, Run, RunCode, SourceLocation } from "@gossip-glomers/trace";
import type { JSX } from "preact";
import { useMemo, useState } from "preact/hooks";
import {
  describeExecution,
  describeFact,
  describePassage,
  formatPlace,
  INCOMPLETE_NOTE,
  listMessageNotes,
  listSourceLines,
  listValueNotes,
  listWaitNotes,
} from "../../code/describe-code.ts";
import { expandPassage, layOut, listRecordedLines, type Passage, type Row } from "../../code/layout.ts";
import { LineTree } from "../../code/line-tree.ts";
import { Outline } from "../../code/outline.ts";
import { shortenPath } from "../../code/short-names.ts";
import { readStatement } from "../../code/statement.ts";
import { pluralize } from "../../format.ts";
import { measureIndent } from "./indented-line.tsx";
import { SourceLine } from "./source-line.tsx";

interface Props {
  readonly code: RunCode;
  readonly run: Run | null;
}

export function shortenFile({ sources }: RunCode, path: string): string {
  const files = sources.map(({ file }) => file);
  return shortenPath(path, files);
}

/** A longer name would leave no room for the code beside it. The cell's tooltip has the whole path. */
const MAX_FILE_LENGTH = 24;

function truncateStart(file: string): string {
  return file.length > MAX_FILE_LENGTH ? `…${file.slice(1 - MAX_FILE_LENGTH)}` : file;
}

/** The lines on which something went wrong, each with the notes that say what. */
export type Marks = ReadonlyMap<ExecutedLine, readonly string[]>;

interface ExecutionProps extends Props {
  readonly execution: Execution;
  /** The rows that the listing selected. Without them, the whole execution is shown. */
  readonly passage: Passage | undefined;
  /** Whether the execution performed the selected step. */
  readonly isOfStep: boolean;
  readonly marked: Marks | undefined;
}

export function ExecutionView({
  execution,
  passage,
  isOfStep,
  marked,
  code,
  run,
}: ExecutionProps): JSX.Element {
  const { node, omittedLineCount } = execution;
  const [isExpanded, setIsExpanded] = useState(false);
  const title = passage ? describePassage(execution, passage, run) : describeExecution(execution, run);
  const lines = passage === undefined ? execution.lines : listRecordedLines(passage);
  const isCollapsible = passage !== undefined && lines.some((line) => !passage.excerpt.lines.includes(line));
  const isCollapsed = isCollapsible && !isExpanded;
  const rows = useMemo(() => {
    if (passage !== undefined) return isExpanded ? expandPassage(passage, code) : passage.rows;
    const tree = new LineTree(execution, new Outline(code));
    return layOut([{ execution, tree, lines }], code).flatMap((whole) => whole.rows);
  }, [execution, passage, isExpanded, code]);
  const formatShortPlace = ({ line }: Row): string =>
    formatPlace({ ...line, file: truncateStart(shortenFile(code, line.file)) });
  const placeWidth = Math.max(0, ...rows.map((row) => formatShortPlace(row).length));
  const getRowClass = ({ line }: Row): string => {
    if (isCollapsible && isExpanded && passage.excerpt.lines.includes(line)) return "listed";
    return line.role === "plumbing" ? "plumbing" : "";
  };
  return (
    <section class={`code execution${isOfStep ? " of-step" : ""}`} aria-label={title}>
      <p class="title">
        {title}{" "}
        {isCollapsible && (
          <button
            type="button"
            class="link"
            aria-expanded={isExpanded}
            onClick={() => setIsExpanded(!isExpanded)}
          >
            {isExpanded ? "Show fewer lines" : `Show all ${lines.length} lines`}
          </button>
        )}
      </p>
      <table style={`--place:${placeWidth}ch`}>
        <tbody>
          {rows.map((row, index) => (
            <RowView
              key={index}
              row={row}
              node={node}
              place={formatShortPlace(row)}
              className={getRowClass(row)}
              mark={row.kind === "line" && row.isFinal ? marked?.get(row.line) : undefined}
              code={code}
              run={run}
            />
          ))}
        </tbody>
      </table>
      {!isCollapsed && omittedLineCount > 0 && <p>Loops ran {pluralize(omittedLineCount, "more line")}.</p>}
      {execution.isIncomplete && <p>{INCOMPLETE_NOTE}</p>}
    </section>
  );
}

interface RowProps extends Props {
  readonly row: Row;
  readonly node: string;
  readonly place: string;
  readonly className: string;
  readonly mark: readonly string[] | undefined;
}

function RowView({ row, node, place, className, mark, code, run }: RowProps): JSX.Element {
  const placeCell = (
    <td class="place" title={row.line.file}>
      {mark !== undefined && <span class="mark">▶ </span>}
      {place}
    </td>
  );
  if (row.kind === "arrival") {
    return (
      <tr class="arrival" style={styleIndent(row.indent)}>
        {placeCell}
        <td class="notes">
          {listMessageNotes(row.ids, node, run)
            .map(({ text }) => text)
            .join(", ")}
        </td>
      </tr>
    );
  }
  const { line, part, heading } = row;
  const waits = listWaitNotes(part.order === line.order ? [line] : []);
  const messages = listMessageNotes(part.messages, node, run).map(({ text }) => text);
  const notes = [...messages, ...waits, ...listValueNotes(part, code)];
  const facts = [...part.facts.map(describeFact), ...(mark ?? [])];
  return (
    <>
      {heading !== null && (
        <tr class="heading" style={styleIndent(heading.indent)}>
          <td>{heading.text}:</td>
        </tr>
      )}
      <tr class={className} style={styleIndent(row.indent)}>
        {placeCell}
        <td>
          <StatementView code={code} location={line} />
        </td>
        <td class="notes">
          {notes.join(", ")}
          {facts.map((fact, index) => (
            <p key={index} class="bad">
              {fact}
            </p>
          ))}
        </td>
      </tr>
    </>
  );
}

/** Draws the bars that mark nested calls as CSS backgrounds, so that they span a row of any height. */
function styleIndent(indent: string): string {
  const bars = [...indent.matchAll(/\S/g)].map(
    ({ index }) => `var(--bar) calc(var(--place) + ${index + 4.5}ch) 0 / 1px 100%`,
  );
  return `--indent-width:${indent.length}ch;--bars:${bars.join() || "none"}`;
}

/** Limits a multi-line statement, so that a large data literal does not fill the page. */
const MAX_LATER_LINES = 50;

function StatementView({
  code,
  location,
}: {
  readonly code: RunCode;
  readonly location: SourceLocation;
}): JSX.Element {
  const { file } = location;
  const lines = listSourceLines(code, file);
  const { laterLines } = readStatement(code, location);
  const measure = (line: number): number => measureIndent(lines[line - 1] ?? "");
  return (
    <>
      <SourceLine code={code} location={location} indent={0} />
      {laterLines.slice(0, MAX_LATER_LINES).map((line) => (
        <div key={line}>
          <SourceLine
            code={code}
            location={{ file, line }}
            indent={Math.max(measure(line) - measure(location.line), 0)}
          />
        </div>
      ))}
      {laterLines.length > MAX_LATER_LINES && (
        <div>… {pluralize(laterLines.length - MAX_LATER_LINES, "more line")}</div>
      )}
    </>
  );
}
