/**
 * Shows one *case*, which is one occurrence of a finding: its diagram, the details of the active step, and
 * links to other cases. The *active* step is the one under the pointer, or else the selected one.
 */

import type { Finding, StoryStep } from "@gossip-glomers/diagnostics";
import type { Run, RunCode } from "@gossip-glomers/trace";
import type { JSX, RefObject } from "preact";
import { useEffect, useState } from "preact/hooks";
import type { PageData } from "../../page-data.ts";
import { StepDetails } from "../details.tsx";
import { ErrorBoundary } from "../error-boundary.tsx";
import { clamp } from "../geometry.ts";
import { LinearizationView } from "../linearization/linearization-view.tsx";
import { findSimilarReplyLine } from "../sources.ts";
import type { Span } from "../timeline/span.ts";
import { useWidth } from "../use-width.ts";
import { CaseLinks, FindingLinks } from "./case-links.tsx";
import type { Case } from "./cases.ts";
import { SourceView, StepExecutions, useListing } from "./code-view.tsx";
import { IndentedLine, measureIndent } from "./indented-line.tsx";
import { SequenceDiagram } from "./sequence-diagram.tsx";
import { useArrowKeys } from "./use-arrow-keys.ts";
import { type Stepper, useStepper } from "./use-stepper.ts";

interface Props {
  readonly shownCase: Case;
  /** Says which nodes and messages the diagram leaves out. */
  readonly omissions: string | null;
  readonly data: PageData;
  readonly run: Run | null;
  readonly onShowCase: (finding: number, index?: number) => void;
  /** Shows a span in the timeline. Undefined if the page has no timeline of this run. */
  readonly onShowSpan: ((span: Span) => void) | undefined;
  readonly onStepHover: ((step: StoryStep | null) => void) | undefined;
  readonly onStepSelect: (step: StoryStep | null) => void;
  /** A page with a shrunk run has two diagrams. The keys control only the active one. */
  readonly isActive: boolean;
  /** Called when the reader clicks the case, or moves the keyboard's focus into it. */
  readonly onActivate: () => void;
}

export function CaseView(props: Props): JSX.Element {
  const { shownCase, omissions, data, run, onShowCase, onShowSpan, onStepSelect } = props;
  const { steps } = shownCase;
  const keyIndex = findKeyStep(steps);
  const [ref, width] = useWidth();
  const { selectedIndex, setSelectedIndex, hoveredIndex, setHoveredIndex, stepper } = useStepSelection(
    props,
    keyIndex,
    ref,
  );
  const { revealedCount } = stepper;

  // Clamp the index, which may be left over from a case with more steps.
  const activeIndex = Math.min(hoveredIndex ?? selectedIndex, steps.length - 1);
  const activeStep = steps[activeIndex];
  // The code listing is long, so it changes on click rather than on hover.
  const selectedStep = steps[Math.min(selectedIndex, steps.length - 1)];
  useEffect(() => onStepSelect(selectedStep ?? null), [selectedStep]);
  // A finding's quotes and its linearization belong to its first case.
  const finding = shownCase.index === 0 ? data.findings[shownCase.finding] : undefined;
  const linearization = finding?.linearization;
  const quotes = finding === undefined ? [] : listQuotes(finding);
  const { code } = data;
  const listing = useListing(shownCase.finding === 0 ? finding : undefined, code, run);
  // The listing explains the step that the case opens on. Any other step shows its own code.
  const shownListing = selectedIndex === keyIndex ? listing : null;
  const isActiveStepListed = activeStep === selectedStep && (shownListing?.passages.length ?? 0) > 0;
  const hasDiagram = width > 0 && activeStep !== undefined;
  // Put the controls directly under the diagram, because the code beside it can be much taller.
  const hasFooterInColumn = hasDiagram && code !== undefined;
  const footer = (
    <>
      <div class="after">
        {steps.length > 1 && <StepperControls stepper={stepper} stepCount={steps.length} />}
        {omissions !== null && <span>{omissions}</span>}
        <CaseLinks shownCase={shownCase} findings={data.findings} onShowCase={onShowCase} />
        <FindingLinks shownCase={shownCase} findings={data.findings} onShowCase={onShowCase} />
      </div>
      {quotes.length > 0 && <Quotes quotes={quotes} />}
    </>
  );
  return (
    <div class="case" ref={ref} onPointerDown={props.onActivate} onFocusIn={props.onActivate}>
      {linearization !== undefined && (
        <LinearizationView key={shownCase.finding} linearization={linearization} />
      )}
      {hasDiagram && (
        <div class="telling">
          <div class="diagram">
            <SequenceDiagram
              steps={steps}
              data={data}
              availableWidth={width}
              activeIndex={activeIndex}
              selectedIndex={Math.min(selectedIndex, steps.length - 1)}
              revealedCount={revealedCount ?? steps.length}
              onHover={setHoveredIndex}
              onSelect={setSelectedIndex}
              onShowSpan={onShowSpan}
            />
            {hasFooterInColumn && footer}
          </div>
          <div class="beside">
            {code !== undefined && selectedStep !== undefined && (
              <ErrorBoundary name="The code">
                <StepExecutions step={selectedStep} listing={shownListing} code={code} run={run} />
              </ErrorBoundary>
            )}
            {/* Announce details to screen readers when the user changes steps, but not when a case opens. */}
            <div aria-live={activeIndex === keyIndex ? "off" : "polite"}>
              {!data.isUntimed && <StepDetails step={activeStep} run={run} />}
              {code !== undefined && (
                <StepSource step={activeStep} isListed={isActiveStepListed} code={code} run={run} />
              )}
            </div>
          </div>
        </div>
      )}
      {!hasFooterInColumn && footer}
    </div>
  );
}

interface StepSourceProps {
  readonly step: StoryStep;
  /** Whether the listing already shows the step's line. */
  readonly isListed: boolean;
  readonly code: RunCode;
  readonly run: Run | null;
}

/** Shows the source around a step's line. If that line is unknown, shows the line of a similar reply. */
function StepSource({ step, isListed, code, run }: StepSourceProps): JSX.Element | null {
  const line = step.source ?? step.visit;
  if (line !== undefined) return isListed ? null : <SourceView code={code} source={line} />;
  if (step.message === undefined || run === null) return null;
  const similarLine = findSimilarReplyLine(run, code, step.message);
  if (similarLine === undefined) return null;
  return (
    <>
      <p class="after">This reply was not recorded. Another of its type came from here:</p>
      <SourceView code={code} source={similarLine} />
    </>
  );
}

/** Tracks the selected and the hovered step. The pointer, the arrow keys and the stepper all change them. */
function useStepSelection(
  { shownCase, isActive, onStepHover }: Props,
  keyIndex: number,
  ref: RefObject<HTMLElement | null>,
) {
  const { steps } = shownCase;
  const [selectedIndex, setSelectedIndex] = useState(keyIndex);
  const [hoveredIndex, setHoveredIndex] = useState<number | null>(null);
  const stepper = useStepper(steps, isActive);
  const { revealedCount } = stepper;
  useEffect(() => {
    setSelectedIndex(revealedCount === null ? keyIndex : revealedCount - 1);
    setHoveredIndex(null);
  }, [revealedCount, keyIndex, shownCase.finding, shownCase.index]);
  useEffect(
    () => onStepHover?.(hoveredIndex === null ? null : (steps[hoveredIndex] ?? null)),
    [hoveredIndex],
  );
  const hasStep = (delta: number): boolean =>
    revealedCount !== null || steps[selectedIndex + delta] !== undefined;
  useArrowKeys(ref, isActive, hasStep, (delta) => {
    setHoveredIndex(null);
    if (revealedCount !== null) stepper.advance(delta);
    else setSelectedIndex((index) => clamp(index + delta, 0, steps.length - 1));
  });
  return { selectedIndex, setSelectedIndex, hoveredIndex, setHoveredIndex, stepper };
}

/** Preserves indentation, because a quote may be a stack trace with source lines. */
function Quotes({ quotes }: { readonly quotes: readonly string[] }) {
  const lines = quotes.flatMap((quote) => quote.split("\n"));
  return (
    <pre class="quotes">
      {lines.map((line, index) => (
        <IndentedLine key={index} indent={measureIndent(line)}>
          {`${line.trimStart()}\n`}
        </IndentedLine>
      ))}
    </pre>
  );
}

/** Leaves out the model's possible states, which the linearization shows as a table. */
function listQuotes({ story }: Finding): readonly string[] {
  const { quotes = [], phrases } = story;
  return quotes.filter((_, index) => phrases.quotes?.[index]?.repeats !== "linearization");
}

/** Returns the index of the step to select first: the root cause, else the wrong reply, else the first. */
function findKeyStep(steps: readonly StoryStep[]): number {
  const rootCause = steps.findIndex(({ isRootCause }) => isRootCause);
  if (rootCause >= 0) return rootCause;
  const wrongReply = steps.findIndex(({ isWrong }) => isWrong);
  return Math.max(wrongReply, 0);
}

function StepperControls({ stepper, stepCount }: { readonly stepper: Stepper; readonly stepCount: number }) {
  const { revealedCount, advance } = stepper;
  return (
    <>
      <button type="button" class="button" aria-pressed={revealedCount !== null} onClick={() => advance(1)}>
        Step by step
      </button>
      {revealedCount !== null && (
        <span>
          {revealedCount} of {stepCount}
        </span>
      )}
    </>
  );
}
