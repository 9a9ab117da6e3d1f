/**
 * The report page. The verdict and its explanation come first, and the whole run follows below.
 *
 * The reader's selection, the selected steps and the active run are the only state. Everything else, such as the followed
 * value and the visible part of the timeline, is derived from them. The first screen shows one of these:
 *
 *     verdict     selected finding   headline                  below it
 *     valid       none               success or missed limit   how one value spread, and the warnings
 *     valid       a warning          the case's                the case
 *     otherwise   any or none        the case's                the case
 *
 * A *case* is one occurrence of a finding, such as one lost value. Without any finding there is no case, and
 * the headline only states the verdict. A selected value that has no case gets a headline of its own.
 */

import {
  type Finding,
  type Propagation,
  pickSampleValues,
  renderPropagation,
  type SampleValue,
  type StoryStep,
  tracePropagation,
  traceValueRoutes,
  type ValueRoutes,
} from "@gossip-glomers/diagnostics";
import type { Run } from "@gossip-glomers/trace";
import type { ComponentChildren, JSX } from "preact";
import { useEffect, useMemo, useRef, useState } from "preact/hooks";
import { listStepMessages } from "../code/failure.ts";
import type { PageData } from "../page-data.ts";
import type { Headline } from "../summary/run-summary.ts";
import type { LoadedTrace } from "./embedded-trace.ts";
import { ErrorBoundary } from "./error-boundary.tsx";
import type { RunName } from "./events/messages-of-both-runs.tsx";
import { CaseView } from "./finding/case-view.tsx";
import { type Case, describeOmissions, listCases, selectCase } from "./finding/cases.ts";
import { ShrunkCase } from "./finding/shrunk-case.tsx";
import { PropagationDiagram } from "./propagation-diagram.tsx";
import { RunExplorer } from "./run-explorer.tsx";
import { type Selection, type SelectionHandler, toCase, toMissingValue, toSampleValue } from "./selection.ts";
import { createSourceCorrector, Sources } from "./sources.ts";
import type { Span } from "./timeline/span.ts";
import {
  type Coverage,
  computeCoverage,
  describeUnexplained,
  isMissingSomewhere,
  reportsMissingValues,
} from "./value-coverage.ts";
import { ValueGrid } from "./value-grid.tsx";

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
  const { ways, coverage, samples, cases } = analysis;
  const { showsSuccess, showsPropagation, shownCase, unexplained, tracedValue, gridValue, timelineQuery } =
    deriveView(data, run, analysis, selection);
  const correctSource = useMemo(() => createSourceCorrector(run, data.code), [run, data.code]);
  const propagation = useMemo(() => {
    if (!showsPropagation || run === null || ways === null || tracedValue === null) return null;
    return data.nodes.length > 1 ? tracePropagation(run, ways, Number(tracedValue)) : null;
  }, [showsPropagation, run, ways, tracedValue, data.nodes]);

  const [selectedStep, setSelectedStep] = useState<StoryStep | null>(null);
  const [stepMessage = null] =
    selectedStep === null || shownCase === null ? [] : listStepMessages(selectedStep, run);

  // Beside a shrunk run, the keys and the table of messages follow the run that the reader used last.
  const [activeRun, setActiveRun] = useState<RunName>("shrunk");
  const [shrunkStep, setShrunkStep] = useState<StoryStep | null>(null);
  useEffect(() => {
    if (selection.window !== null) setActiveRun("original");
  }, [selection.window]);

  const showSpan = (window: Span): void => {
    onSelect({ window });
    document.getElementById("run")?.scrollIntoView({ behavior: "smooth" });
  };
  const firstScreen = useRef<HTMLElement>(null);
  const showCase = (finding: number, other: number | null = null): void => {
    const link = document.activeElement;
    onSelect(toCase(finding, other));
    // The new case may lack the link that opened it. Move the keyboard's focus to the new headline then.
    requestAnimationFrame(() => {
      if (link?.isConnected === false) firstScreen.current?.querySelector("h1")?.focus();
    });
  };
  // A value can be missing even in a valid run. Selecting it shows its finding instead of the success
  // message.
  const showMissingValue = (missing: string): void => {
    const finding = cases.find(({ missingValue }) => missingValue === missing)?.finding ?? null;
    onSelect(toMissingValue(missing, finding));
  };

  const { headline, because } = unexplained ?? shownCase ?? missedLimit ?? data.summary;
  // A shrunk run has other values, so it cannot stand for a value that the user selected.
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
        {summary.busy !== undefined && <p class="because">{summary.busy}</p>}
        {summary.maelstrom?.note && <p class="because">{summary.maelstrom.note}</p>}
        {data.caveat !== undefined && <p class="because">{data.caveat}</p>}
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
              omissions={ways === null ? null : describeOmissions(ways, data.nodes, shownCase)}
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
            ways={ways}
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

/** The workloads in which every value must reach every node. */
const SET_WORKLOADS: ReadonlySet<string> = new Set(["broadcast", "g-set"]);

/**
 * Expensive results that do not depend on the selection. All fields but `cases` are for set workloads only.
 */
interface Analysis {
  readonly cases: readonly Case[];
  /** For each value, the messages that carried it from node to node. */
  readonly ways: ValueRoutes | null;
  readonly coverage: Coverage | null;
  readonly samples: readonly SampleValue[];
}

function useAnalysis(data: PageData, trace: LoadedTrace | null): Analysis {
  const { workload, nodes } = data;
  const run = trace?.run ?? null;
  const cases = useMemo(() => listCases(data, trace), [data, trace]);
  const hasMissingValues = reportsMissingValues(data.findings);
  // An embedding page may pass a new `trace` object on each render, so this depends only on the run.
  const values = useMemo(() => {
    if (run === null || !SET_WORKLOADS.has(workload)) return { ways: null, coverage: null, samples: [] };
    const ways = traceValueRoutes(run);
    return {
      ways,
      coverage: hasMissingValues ? computeCoverage(run, ways, nodes) : null,
      samples: pickSampleValues(ways, nodes.length),
    };
  }, [run, workload, nodes, hasMissingValues]);
  return { cases, ...values };
}

/** The parts of the page that depend on the selection. */
interface View {
  readonly showsSuccess: boolean;
  readonly showsPropagation: boolean;
  /** Null while the success message or `unexplained` is shown, or if there are no findings. */
  readonly shownCase: Case | null;
  /** Set if the user selected a missing value that has no case. */
  readonly unexplained: Headline | null;
  /** The value that the user selected. Defaults to a sample if the propagation diagram is shown. */
  readonly tracedValue: string | null;
  /**
   * The value whose column is marked in the grid. Defaults to the selected case's value, even while that case
   * is hidden.
   */
  readonly gridValue: string | null;
  /** The value that the timeline highlights until the user enters another. Empty for none. */
  readonly timelineQuery: string;
}

function deriveView(data: PageData, run: Run | null, analysis: Analysis, selection: Selection): View {
  const column = analysis.coverage?.values.find(({ value }) => String(value) === selection.value);
  const hasCase = analysis.cases.some(({ missingValue }) => missingValue === selection.value);
  const unexplained =
    column !== undefined && isMissingSomewhere(column) && !hasCase ? describeUnexplained(column) : null;
  // A valid run shows the success message, unless the user has opened a warning or a missing value.
  const isWarningOpen = selection.finding !== null || unexplained !== null;
  const showsSuccess = !data.summary.leadsWithFinding && !isWarningOpen;
  const selectedCase = selectCase(analysis.cases, selection);
  const shownCase = showsSuccess || unexplained !== null ? null : (selectedCase ?? null);
  // The propagation diagram is the best explanation of a missed limit, so show it for that finding too.
  const showsPropagation =
    showsSuccess || (shownCase !== null && data.findings[shownCase.finding]?.kind === "missed-limit");
  const tracedValue = selection.value ?? (showsPropagation ? pickDefaultSample(analysis.samples, run) : null);
  return {
    showsSuccess,
    showsPropagation,
    shownCase,
    unexplained,
    tracedValue,
    gridValue: tracedValue ?? selectedCase?.subject ?? null,
    timelineQuery: tracedValue ?? shownCase?.subject ?? "",
  };
}

/**
 * Picks the slowest value if messages were dropped, since it best shows the recovery, or else a typical one.
 */
function pickDefaultSample(samples: readonly SampleValue[], run: Run | null): string | null {
  const wanted = run !== null && run.drops.size > 0 ? "slowest" : "typical";
  return samples.find(({ name }) => name === wanted)?.value.toString() ?? null;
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

interface PropagationViewProps extends Pick<Props, "data" | "onSelect"> {
  readonly propagation: Propagation;
  readonly samples: readonly SampleValue[];
  /** The text above the chart, which the caption must not repeat. */
  readonly cause: string;
}

function PropagationView({ propagation, samples, cause, data, onSelect }: PropagationViewProps) {
  const caption = renderPropagation(propagation);
  return (
    <>
      <p class="after choices">
        <span>Follow one value:</span>
        {samples.map(({ name, value }) => (
          <button
            type="button"
            class="link"
            key={name}
            aria-pressed={value === propagation.value}
            onClick={() => onSelect(toSampleValue(String(value)))}
          >
            {value} ({name})
          </button>
        ))}
      </p>
      {!cause.includes(caption) && <p class="after">{caption}</p>}
      <PropagationDiagram propagation={propagation} data={data} />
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
