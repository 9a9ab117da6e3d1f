/**
 * Shows the lines that a step's handler executed. Falls back to the source around the line that sent the
 * message.
 */
import type { Finding, StoryStep } from "@gossip-glomers/diagnostics";
import type { Execution, Run, RunCode, SourceLocation } from "@gossip-glomers/trace";
import type { JSX } from "preact";
import { useLayoutEffect, useMemo, useRef } from "preact/hooks";
import { listSourceLines } from "../../code/describe-code.ts";
import { findExecutions, toFailure } from "../../code/failure.ts";
import { describeListedMisuse, findMisuse } from "../../code/interference.ts";
import { layOut, type Passage } from "../../code/layout.ts";
import { hasFact, isSetup, misusesState } from "../../code/lines.ts";
import { keepNamedLines } from "../../code/named-lines.ts";
import { selectListing } from "../../code/select-lines.ts";
import { formatSource, pluralize } from "../../format.ts";
import { ExecutionView, type Marks, shortenFile } from "./execution-view.tsx";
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
  // Strip the common indentation, because the column is narrow.
  const commonIndent = Math.min(...lines.filter((text) => text.trim() !== "").map(measureIndent));
  return (
    <section class="code source" aria-label={`The source at ${formatSource(source)}`}>
      <p class="title" title={source.file}>
        {formatSource({ ...source, file: shortenFile(code, source.file) })}
      </p>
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

interface Listing {
  readonly passages: readonly Passage[];
  readonly marked: Marks;
}

/**
 * Returns the listing that the terminal shows, or null if there is no code or the trace is still loading.
 *
 * @param finding - the displayed finding, or undefined if the code was recorded for a different one
 */
export function useListing(
  finding: Finding | undefined,
  code: RunCode | undefined,
  run: Run | null,
): Listing | null {
  return useMemo(() => {
    if (finding === undefined || code === undefined || run === null) return null;
    const failure = toFailure(finding, run);
    const { excerpts, marked } = selectListing(failure, code, run, "screen");
    const misuse = describeListedMisuse(findMisuse(code.executions, marked), failure, code.executions, run);
    return {
      passages: layOut(failure.isAtNamedLines ? keepNamedLines(excerpts) : excerpts, code),
      marked: new Map([...marked].map((line) => [line, misusesState(line) ? [misuse] : []])),
    };
  }, [finding, code, run]);
}

interface StepProps extends Props {
  readonly step: StoryStep;
  /** Without a listing, only the step's own executions are shown. */
  readonly listing: Listing | null;
}

/**
 * Shows the executions in `listing`, and the step's own if the listing has none of them. Other recorded lines
 * are collapsed, and so is setup code. The listing scrolls to its mark, or else to the step's own code.
 */
export function StepExecutions({ step, listing, code, run }: StepProps): JSX.Element {
  const ref = useRef<HTMLDivElement>(null);
  const own = findExecutions(step, code.executions, run);
  const passages = listing?.passages ?? [];
  const listed = passages.map(({ excerpt }) => excerpt.execution);
  const unlisted = own.some((execution) => listed.includes(execution)) ? [] : own;
  const shown = new Set([...listed, ...unlisted]);
  const others = listing !== null ? code.executions.filter((execution) => !shown.has(execution)) : [];
  useLayoutEffect(() => scrollToKeyRow(ref.current), [step, listing]);

  const renderExecution = (execution: Execution, index: number, passage?: Passage): JSX.Element => (
    <ExecutionView
      key={index}
      execution={execution}
      passage={passage}
      isOfStep={own.includes(execution)}
      marked={listing?.marked}
      code={code}
      run={run}
    />
  );
  const renderPassage = (passage: Passage, index: number): JSX.Element =>
    renderExecution(passage.excerpt.execution, index, passage);
  const isBackground = ({ excerpt: { execution, lines } }: Passage): boolean =>
    run !== null &&
    isSetup(execution, run) &&
    !own.includes(execution) &&
    !lines.some((line) => hasFact(line) || listing?.marked.has(line));
  const setupCount = Math.max(
    passages.findIndex((passage) => !isBackground(passage)),
    0,
  );
  return (
    <>
      <div class="listing" ref={ref}>
        {setupCount > 0 && (
          <details class="setup">
            <summary>Setup code</summary>
            {passages.slice(0, setupCount).map(renderPassage)}
          </details>
        )}
        {passages.slice(setupCount).map(renderPassage)}
        {unlisted.map((execution, index) => renderExecution(execution, passages.length + index))}
      </div>
      {others.length > 0 && (
        <details>
          <summary>{pluralize(others.length, "other recorded execution")}</summary>
          {others.map((execution, index) => renderExecution(execution, index))}
        </details>
      )}
    </>
  );
}

/** The listing is at least this tall, even if it starts near the bottom of the window. */
const MIN_LISTING_PX = 320;
/** The room beneath the row that the listing scrolls to. */
const KEY_ROW_MARGIN_PX = 24;

/**
 * Fits the listing into the first screen, and scrolls only the listing, so that the diagram stays in view.
 */
function scrollToKeyRow(listing: HTMLElement | null): void {
  if (listing === null) return;
  const top = listing.getBoundingClientRect().top + scrollY;
  const offset = top < innerHeight ? top : 0;
  listing.style.setProperty("--height", `max(${MIN_LISTING_PX}px, 100vh - ${offset + KEY_ROW_MARGIN_PX}px)`);
  listing.scrollTop = 0;
  const target = listing.querySelector("tr:has(.mark)") ?? listing.querySelector(".of-step");
  if (target === null) return;
  const frame = listing.getBoundingClientRect();
  const box = target.getBoundingClientRect();
  listing.scrollTop = Math.min(box.bottom + KEY_ROW_MARGIN_PX - frame.bottom, box.top - frame.top);
}
