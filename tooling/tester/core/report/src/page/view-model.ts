/** Derives what the report page shows from the run's data and the user's selection. */

import {
  type Propagation,
  pickSampleValues,
  type SampleValue,
  tracePropagation,
  traceValueRoutes,
  type ValueRoutes,
} from "@gossip-glomers/diagnostics";
import type { Run } from "@gossip-glomers/trace";
import { useMemo } from "preact/hooks";
import type { PageData } from "../page-data.ts";
import type { Headline } from "../summary/run-summary.ts";
import type { LoadedTrace } from "./embedded-trace.ts";
import { type Case, listCases, selectCase } from "./finding/cases.ts";
import type { Selection } from "./selection.ts";
import {
  type Coverage,
  computeCoverage,
  describeUnexplained,
  isMissingSomewhere,
  reportsMissingValues,
} from "./value-coverage.ts";

/** The workloads in which every value must reach every node. */
const SET_WORKLOADS: ReadonlySet<string> = new Set(["broadcast", "g-set"]);

/**
 * Expensive results that do not depend on the selection. All fields but `cases` are for set workloads only.
 */
interface Analysis {
  readonly cases: readonly Case[];
  /** For each value, the messages that carried it from node to node. */
  readonly routes: ValueRoutes | null;
  readonly coverage: Coverage | null;
  readonly samples: readonly SampleValue[];
}

export function useAnalysis(data: PageData, trace: LoadedTrace | null): Analysis {
  const { workload, nodes } = data;
  const run = trace?.run ?? null;
  const cases = useMemo(() => listCases(data, trace), [data, trace]);
  const hasMissingValues = reportsMissingValues(data.findings);
  // An embedding page may pass a new `trace` object on each render, so this depends only on the run.
  const values = useMemo(() => {
    if (run === null || !SET_WORKLOADS.has(workload)) return { routes: null, coverage: null, samples: [] };
    const routes = traceValueRoutes(run);
    return {
      routes,
      coverage: hasMissingValues ? computeCoverage(run, routes, nodes) : null,
      samples: pickSampleValues(routes, nodes.length),
    };
  }, [run, workload, nodes, hasMissingValues]);
  return { cases, ...values };
}

/** Traces how `value` spread through the cluster. Returns null without a value, or for a single node. */
export function usePropagation(
  run: Run | null,
  routes: ValueRoutes | null,
  value: string | null,
  nodes: readonly string[],
): Propagation | null {
  return useMemo(() => {
    if (run === null || routes === null || value === null) return null;
    return nodes.length > 1 ? tracePropagation(run, routes, Number(value)) : null;
  }, [run, routes, value, nodes]);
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

export function deriveView(data: PageData, run: Run | null, analysis: Analysis, selection: Selection): View {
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
    gridValue: tracedValue ?? selectedCase?.value ?? null,
    timelineQuery: tracedValue ?? shownCase?.value ?? "",
  };
}

/**
 * Picks the slowest value if messages were dropped, since it best shows the recovery, or else a typical one.
 */
function pickDefaultSample(samples: readonly SampleValue[], run: Run | null): string | null {
  const wanted = run !== null && run.drops.size > 0 ? "slowest" : "typical";
  return samples.find(({ name }) => name === wanted)?.value.toString() ?? null;
}
