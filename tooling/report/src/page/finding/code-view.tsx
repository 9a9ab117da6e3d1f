/** The code behind a step: all that its handler executed, or else the source around the line that sent it. */
import type { StoryStep } from "@gossip-glomers/diagnostics";
import type { Execution, Run, RunCode, SourceLocation } from "@gossip-glomers/history";
import type { JSX } from "preact";
import {
  describeExecution,
  describeFact,
  formatPlace,
  INCOMPLETE_NOTE,
  listMessageNotes,
  listSourceLines,
  listValueNotes,
  listWaitNotes,
} from "../../code/describe-code.ts";
import { findErasure, findSource } from "../../code/follow-value.ts";
import { findExecutions, isAboutValue } from "../../code/select-lines.ts";
import { readStatement } from "../../code/statement.ts";
import { formatSource, pluralize } from "../../format.ts";
import { measureIndent } from "./indented-line.tsx";
import { SourceLine } from "./source-line.tsx";

/** The number of lines that are shown on each side of the one that sent a message. */
const CONTEXT_LINES = 6;

interface Props {
  readonly code: RunCode;
  readonly run: Run | null;
}

export function SourceView({
  code,
  source,
}: {
  readonly code: RunCode;
  readonly source: SourceLocation;
}): JSX.Element | null {
  const first = Math.max(source.line - CONTEXT_LINES, 1);
  const lines = listSourceLines(code, source.file).slice(first - 1, source.line + CONTEXT_LINES);
  if (lines.length === 0) return null;
  // The column is narrow, so it has no room for indentation that all lines share.
  const commonIndent = Math.min(...lines.filter((text) => text.trim() !== "").map(measureIndent));
  return (
    <section class="code source" aria-label={`The source at ${formatSource(source)}`}>
      <p class="title">{formatSource(source)}</p>
      <table>
        <tbody>
          {lines.map((text, index) => (
            <tr key={index} class={first + index === source.line ? "sender" : ""}>
              <td class="place">{first + index}</td>
              <td>
                <SourceLine
                  code={code}
                  location={{ file: source.file, line: first + index }}
                  indent={Math.max(measureIndent(text) - commonIndent, 0)}
                />
              </td>
            </tr>
          ))}
        </tbody>
      </table>
    </section>
  );
}

export function StepExecutions({ step, code, run }: Props & { readonly step: StoryStep }): JSX.Element {
  const involved = findExecutions(step, code.executions, run);
  const sender = involved.find(({ node }) => node === step.node);
  const isFollowed = run !== null && (step.isGuilty || step.isWrong) && isAboutValue(step, run);
  const source =
    isFollowed &&
    sender !== undefined &&
    (findErasure(code.executions) ?? findSource(sender, code.executions, run));
  const executions = new Set(source ? [source.execution, ...involved] : involved);
  return (
    <>
      {[...executions].map((execution, index) => (
        <ExecutionView key={index} execution={execution} code={code} run={run} />
      ))}
    </>
  );
}

function ExecutionView({ execution, code, run }: Props & { readonly execution: Execution }): JSX.Element {
  const { lines, node, omittedLineCount } = execution;
  const title = describeExecution(execution, run);
  return (
    <section class="code execution" aria-label={title}>
      <p class="title">{title}</p>
      <table>
        <tbody>
          {lines.map((line, index) => (
            <tr key={index} class={line.role === "plumbing" ? "plumbing" : ""}>
              <td class="place">{formatPlace(line)}</td>
              <td>
                <StatementView code={code} location={line} />
              </td>
              <td class="notes">
                {[
                  ...listMessageNotes(line.messages, node, run),
                  ...listWaitNotes([line]),
                  ...listValueNotes(line, code),
                ].join("\n")}
                {line.facts.map((fact, factIndex) => (
                  <p key={factIndex} class="bad">
                    {describeFact(fact)}
                  </p>
                ))}
              </td>
            </tr>
          ))}
        </tbody>
      </table>
      {omittedLineCount > 0 && <p>Loops ran {pluralize(omittedLineCount, "more line")}.</p>}
      {execution.isIncomplete && <p>{INCOMPLETE_NOTE}</p>}
    </section>
  );
}

/** A table of data would otherwise fill the page. */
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
