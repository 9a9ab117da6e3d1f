/**
 * The report page. The verdict and its explanation come first, and the whole run follows below.
 *
 * The reader's selection, the selected steps and the active run are the only state. Everything else, such as
 * the followed value and the visible part of the timeline, is derived from them. The first screen shows one
 * of these:
 *
 *     verdict     selected finding   headline                  below it
 *     valid       none               success or missed limit   how one value spread, and the warnings
 *     valid       a warning          the case's                the case
 *     otherwise   any or none        the case's                the case
 *
 * A *case* is one occurrence of a finding, such as one lost value. Without any finding there is no case, and
 * the headline only states the verdict. A selected value that has no case gets a headline of its own.
 */

import type { Finding, StoryStep } from "@gossip-glomers/diagnostics";
import type { ComponentChildren, JSX, RefObject } from "preact";
import { useEffect, useMemo, useRef, useState } from "preact/hooks";
import { listStepMessages } from "../code/failure.ts";
import type { PageData } from "../page-data.ts";
import type { Headline } from "../summary/run-summary.ts";
import type { LoadedTrace } from "./embedded-trace.ts";
import { ErrorBoundary } from "./error-boundary.tsx";
import type { RunName } from "./events/messages-of-both-runs.tsx";
import { CaseView } from "./finding/case-view.tsx";
import { describeOmissions } from "./finding/cases.ts";
import { ShrunkCase } from "./finding/shrunk-case.tsx";
import { PropagationView } from "./propagation-view.tsx";
import { RunExplorer } from "./run-explorer.tsx";
import { type Selection, type SelectionHandler, toCase, toMissingValue } from "./selection.ts";
import { createSourceCorrector, Sources } from "./sources.ts";
import type { Span } from "./timeline/span.ts";
import { ValueGrid } from "./value-grid.tsx";
import { deriveView, useAnalysis, usePropagation } from "./view-model.ts";

interface Props {
  readonly data: PageData;
  /** Null until it is loaded. */
  readonly trace: LoadedTrace | null;
  readonly selection: Selection;
  readonly onSelect: SelectionHandler;
  /** Replaces the headline of a valid run that missed a limit. `label` replaces the verdict. */
  readonly missedLimit?: (Headline & { readonly label: string }) | null;
  /** Renders only the first screen. */
  readonly isBrief?: boolean;
  readonly onStepHover?: (step: StoryStep | null) => void;
  /** Rendered right below the explanation. */
  readonly children?: ComponentChildren;
}

export function Page(props: Props): JSX.Element {
  const { data, trace, selection, onSelect, missedLimit = null, isBrief = false, onStepHover } = props;
  const { summary } = data;
  const run = trace?.run ?? null;
  const analysis = useAnalysis(data, trace);
  const { routes, coverage, samples, cases } = analysis;
  const { showsSuccess, showsPropagation, shownCase, unexplained, tracedValue, gridValue, timelineQuery } =
    deriveView(data, run, analysis, selection);
  const correctSource = useMemo(() => createSourceCorrector(run, data.code), [run, data.code]);
  const propagation = usePropagation(run, routes, showsPropagation ? tracedValue : null, data.nodes);

  const [selectedStep, setSelectedStep] = useState<StoryStep | null>(null);
  const [stepMessage = null] =
    selectedStep === null || shownCase === null ? [] : listStepMessages(selectedStep, run);

  // If a shrunk run is shown too, the keys and the message table follow the run that was used last.
  const [activeRun, setActiveRun] = useState<RunName>("shrunk");
  const [shrunkStep, setShrunkStep] = useState<StoryStep | null>(null);
  useEffect(() => {
    if (selection.window !== null) setActiveRun("original");
  }, [selection.window]);

  const firstScreen = useRef<HTMLElement>(null);
  const { showSpan, showCase } = createNavigation(onSelect, firstScreen);
  // A value can be missing even in a valid run. Selecting it shows its finding instead of the success
  // message.
  const showMissingValue = (missing: string): void => {
    const finding = cases.find(({ missingValue }) => missingValue === missing)?.finding ?? null;
    onSelect(toMissingValue(missing, finding));
  };

  const { headline, because } = unexplained ?? shownCase ?? missedLimit ?? data.summary;
  // Hide the shrunk run if the user selected a value, because that run uses other values.
  const opensWithShrunkRun = shownCase?.finding === 0 && shownCase.index === 0 && selection.value === null;
  const shrunk = opensWithShrunkRun ? data.shrunk : undefined;
  // Without a case or a propagation diagram, the timeline is part of the first screen.
  const showsExplorer = !isBrief || (showsSuccess && propagation === null);
  return (
    <Sources.Provider value={correctSource}>
      <header>
        <span>{data.settings}</span>
        {data.seed !== null && <span>seed {data.seed}</span>}
      </header>
      {summary.assumed !== undefined && <p class="assumed">{summary.assumed}</p>}
      <section ref={firstScreen}>
        <Verdict outcome={summary.outcome} failureLabel={missedLimit?.label ?? summary.part} />
        <Caveats data={data} />
        {shrunk !== undefined && shownCase !== null ? (
          <ErrorBoundary name="The shrunk run">
            <ShrunkCase
              shrunk={shrunk}
              original={shownCase}
              isActive={activeRun === "shrunk"}
              onActivate={() => setActiveRun("shrunk")}
              onStepSelect={setShrunkStep}
            />
          </ErrorBoundary>
        ) : (
          <>
            <h1 tabIndex={-1}>{headline}</h1>
            {because !== "" && <p class="because">{because}</p>}
          </>
        )}
        {propagation !== null && (
          <ErrorBoundary name="The value's path">
            <PropagationView
              propagation={propagation}
              samples={samples}
              cause={because}
              data={data}
              onSelect={onSelect}
            />
          </ErrorBoundary>
        )}
        {shownCase !== null && (
          <ErrorBoundary name="The diagram">
            <CaseView
              shownCase={shownCase}
              omissions={routes === null ? null : describeOmissions(routes, data.nodes, shownCase)}
              data={data}
              run={run}
              onShowCase={showCase}
              onShowSpan={run === null ? undefined : showSpan}
              onStepHover={onStepHover}
              onStepSelect={setSelectedStep}
              isActive={shrunk === undefined || activeRun === "original"}
              onActivate={() => setActiveRun("original")}
            />
          </ErrorBoundary>
        )}
        {unexplained !== null && (
          <p class="after">
            <button type="button" class="link" onClick={() => showCase(0)}>
              Back to the first case
            </button>
          </p>
        )}
        {showsSuccess && data.findings.length > 0 && <Warnings findings={data.findings} onShow={showCase} />}
      </section>
      {props.children}
      {coverage !== null && !isBrief && (
        <ErrorBoundary name="The grid of values">
          <ValueGrid coverage={coverage} selectedValue={gridValue} onSelectValue={showMissingValue} />
        </ErrorBoundary>
      )}
      {run !== null && showsExplorer && (
        <ErrorBoundary name="The timeline, messages and logs">
          <RunExplorer
            data={data}
            run={run}
            routes={routes}
            defaultQuery={timelineQuery}
            stepMessage={stepMessage}
            runChoice={
              shrunk === undefined ? null : { shrunk, shrunkStep, activeRun, onActivate: setActiveRun }
            }
            propagation={propagation}
            showsSuccess={showsSuccess}
            isBrief={isBrief}
            selection={selection}
            onSelect={onSelect}
          />
        </ErrorBoundary>
      )}
    </Sources.Provider>
  );
}

/** Returns the handlers for links that change the selection, and then scroll or move the focus. */
function createNavigation(onSelect: SelectionHandler, firstScreen: RefObject<HTMLElement | null>) {
  const showSpan = (window: Span): void => {
    onSelect({ window });
    document.getElementById("run")?.scrollIntoView({ behavior: "smooth" });
  };
  const showCase = (finding: number, other: number | null = null): void => {
    const link = document.activeElement;
    onSelect(toCase(finding, other));
    // If the new case lacks the link that opened it, move the keyboard's focus to the new headline.
    requestAnimationFrame(() => {
      if (link?.isConnected === false) firstScreen.current?.querySelector("h1")?.focus();
    });
  };
  return { showSpan, showCase };
}

const OUTCOME_LABELS = {
  valid: "Valid",
  invalid: "Invalid",
  failed: "Failed",
  unknown: "Unknown",
  running: "Running",
};

function Verdict({
  outcome,
  failureLabel,
}: Pick<PageData["summary"], "outcome"> & { readonly failureLabel: string | null }) {
  if (failureLabel !== null) return <p class="verdict bad">{failureLabel}</p>;
  if (outcome === "running") return <p class="verdict">{OUTCOME_LABELS.running}</p>;
  return <p class={`verdict ${outcome === "valid" ? "good" : "bad"}`}>{OUTCOME_LABELS[outcome]}</p>;
}

/** The notes that qualify the verdict. */
function Caveats({ data: { summary, caveat } }: Pick<Props, "data">): JSX.Element {
  return (
    <>
      {summary.busy !== undefined && <p class="because">{summary.busy}</p>}
      {summary.maelstrom?.note && <p class="because">{summary.maelstrom.note}</p>}
      {caveat !== undefined && <p class="because">{caveat}</p>}
    </>
  );
}

interface WarningsProps {
  readonly findings: readonly Finding[];
  readonly onShow: (finding: number) => void;
}

function Warnings({ findings, onShow }: WarningsProps) {
  return (
    <p class="after">
      <span>Warnings:</span>
      {findings.map(({ story }, index) => (
        <button type="button" class="link" key={index} onClick={() => onShow(index)}>
          {story.headline}
        </button>
      ))}
    </p>
  );
}
