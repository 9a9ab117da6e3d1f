/** The result of a run: the report package's page, or the reason why the run was stopped. */

import type { StoryStep } from "@gossip-glomers/diagnostics";
import { withRecording } from "@gossip-glomers/report";
import { Page, type Selection } from "@gossip-glomers/report/page";
import type { RunResponse } from "@gossip-glomers/report/play";
import type { Run, RunCode } from "@gossip-glomers/trace";
import type { JSX } from "preact";
import { useEffect, useMemo, useRef, useState } from "preact/hooks";
import { explainViolatedLimit } from "../lessons/grading.ts";
import { getStepKey } from "../worker/messages.ts";
import { LogNotice } from "./log-notice.tsx";
import { ValueChart } from "./value-chart.tsx";

interface Props {
  readonly response: RunResponse;
  /** The parsed trace. Null if the run was stopped. */
  readonly run: Run | null;
  /** Arrives after the response, from a replay. */
  readonly recordedCode?: RunCode | null;
  /** Receives the source line of the step under the pointer. */
  readonly onHighlightLine?: ((line: number | null) => void) | undefined;
}

/**
 * The report's lower sections are slow to draw, so we delay them until the user has stopped dragging a
 * partition.
 */
const DETAILS_DELAY_MS = 300;

const NO_SELECTION: Selection = { value: null, finding: null, other: null, window: null, follow: null };

export function Explanation({
  response,
  run,
  recordedCode = null,
  onHighlightLine,
}: Props): JSX.Element | null {
  const [selection, setSelection] = useState(NO_SELECTION);
  const previousResponse = useRef(response);
  if (previousResponse.current !== response) {
    previousResponse.current = response;
    setSelection(NO_SELECTION);
  }

  const [showsDetails, setShowsDetails] = useState(false);
  useEffect(() => {
    setShowsDetails(false);
    const timer = setTimeout(() => setShowsDetails(true), DETAILS_DELAY_MS);
    return () => clearTimeout(timer);
  }, [response]);

  const data = useMemo(() => {
    if (response.kind === "stopped" || run === null) return null;
    if (recordedCode === null) return response.data;
    if (recordedCode.executions.length === 0) return { ...response.data, code: recordedCode };
    const findings = withRecording(response.data.findings, recordedCode, run);
    return { ...response.data, findings, code: recordedCode };
  }, [response, run, recordedCode]);

  if (response.kind === "stopped") {
    return (
      <section>
        <p class="verdict bad">Stopped</p>
        <h1>{response.headline}</h1>
        <p class="because">{response.because}</p>
      </section>
    );
  }
  if (run === null || data === null) return null;

  const { stepLines } = response;
  const story = data.findings[selection.finding ?? 0]?.story;
  // The story itself is case 0, and its other cases count from 1.
  const selectedCase = story?.others[(selection.other ?? 0) - 1] ?? story;
  const highlightStep = (step: StoryStep | null): void =>
    onHighlightLine?.(step === null ? null : (stepLines[getStepKey(step)] ?? null));
  const report = (
    <Page
      data={data}
      trace={{ run, cases: data.findings.map((finding) => finding.story.others) }}
      selection={selection}
      onSelect={(change) => setSelection((current) => ({ ...current, ...change }))}
      missedLimit={explainViolatedLimit(response)}
      isBrief={!showsDetails}
      onStepHover={highlightStep}
    >
      {showsDetails && data.valid === false && selectedCase !== undefined && (
        <ValueChart run={run} workload={data.workload} story={selectedCase} />
      )}
    </Page>
  );
  return (
    <>
      <LogNotice run={run} />
      {report}
    </>
  );
}
