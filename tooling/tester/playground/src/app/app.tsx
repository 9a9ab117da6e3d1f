/** The page: a lesson and the editor on the left, and the run on the right. A phone shows one at a time. */

import { describeMisuse, findMarkedMisuse } from "@gossip-glomers/report";
import type { LimitResult, LineNote, RunResponse } from "@gossip-glomers/report/play";
import { listUnmeasuredLimits } from "@gossip-glomers/report/play";
import type { RunCode } from "@gossip-glomers/trace";
import type { JSX } from "preact";
import { useEffect, useMemo, useRef, useState } from "preact/hooks";
import { documentParsed } from "../embedded.ts";
import { describeFailure } from "../lessons/grading.ts";
import { createUncheckedRule, listRules } from "../lessons/rules.ts";
import { getStep, type Step } from "../lessons/steps.ts";
import { WorkerRunner } from "../runner/worker-runner.ts";
import type { LoadedWorkspace } from "../workspace/load-workspace.ts";
import { getPartition } from "../workspace/options.ts";
import { savedWork } from "../workspace/saved-work.ts";
import type { RunSettings } from "../workspace/workspace.ts";
import { Actions } from "./actions.tsx";
import { ChallengeNav } from "./challenge-nav.tsx";
import { CodeNotices } from "./code-notices.tsx";
import { CodePanel } from "./code-panel.tsx";
import type { DisplayedRun } from "./displayed-run.ts";
import { GradeBanner } from "./grade-banner.tsx";
import { Layout } from "./layout.tsx";
import { Lesson } from "./lesson.tsx";
import { type Pane, PaneLinks, PaneNav } from "./pane-nav.tsx";
import { RunPanel } from "./run-panel.tsx";
import { SettingsNotice } from "./settings-notice.tsx";
import { UploadedRun } from "./uploaded-run.tsx";
import { type Grading, type GradingFailure, hasPassed, useGrading } from "./use-grading.ts";
import { useRecordedCode } from "./use-recorded-code.ts";
import { type RunState, useRun } from "./use-run.ts";
import { useSession } from "./use-session.ts";
import { useUpload } from "./use-upload.ts";

interface Props {
  readonly createWorker: () => Worker;
  readonly initialWorkspace: LoadedWorkspace;
  /** The precomputed run of the initial workspace, if there is one. */
  readonly initialRun: DisplayedRun | null;
}

export function App({ createWorker, initialWorkspace, initialRun }: Props): JSX.Element {
  const controls = useSession(initialWorkspace);
  const { session, update } = controls;
  const { workspace, link, isLinkCode } = session;
  const step = getStep(workspace.step);

  const runner = useMemo(() => new WorkerRunner(createWorker), [createWorker]);
  useEffect(() => void documentParsed.then(() => runner.startSpareWorker()), [runner]);
  const incompleteCode = useRef<string | null>(null);
  const runState = useRun(runner, workspace, initialRun, incompleteCode);
  const recordedCode = useRecordedCode(createWorker, runState);
  const submission = { step: step.id, code: workspace.code, isLinkCode };
  const grading = useGrading(() => new WorkerRunner(createWorker), submission, runState.displayed);

  const [pane, setPane] = useState<Pane>("lesson");
  // A phone shows one pane, and the message about an unreadable link is in the code pane.
  useEffect(() => {
    if (link === "damaged" || link === "newer") setPane("code");
  }, [link]);
  const [highlightedLine, setHighlightedLine] = useState<number | null>(null);
  const { upload, openUpload, closeUpload } = useUpload(() => setPane("run"));
  const codePanel = useRef<HTMLElement>(null);

  const goToStep = (target: Step): void => {
    setPane("lesson");
    closeUpload();
    controls.goToStep(target);
  };
  const returnToCode = (): void => {
    closeUpload();
    // The code panel is hidden, and cannot take the focus, until the next render.
    requestAnimationFrame(() => codePanel.current?.focus());
  };
  const showFailedRun = ({ run, displayed }: GradingFailure): void => {
    const { options, seed } = run;
    if (displayed !== null) runState.display(displayed);
    // An official test is too long to repeat after every edit, and the smoke run has too few requests to
    // measure limits.
    const { planned } = run;
    const endsOnEdit = planned !== null && (planned.kind !== "extra" || planned.name === "smoke");
    update(() => session.startPreview({ options, seed }, endsOnEdit));
  };
  const changeSettings = (settings: Partial<RunSettings>): void =>
    update(() => session.changeSettings(settings));

  const visibleRun = runState.isSlow ? null : runState.displayed;
  const stepRun = visibleRun?.workspace.step === step.id ? visibleRun : null;
  const failure = visibleRun === null ? null : describeFailure(visibleRun.response);
  const misuseNote = useMemo(() => stepRun && findMisuseNote(stepRun, recordedCode), [stepRun, recordedCode]);
  const runNote = stepRun === null || upload !== null ? null : (getLineNote(stepRun.response) ?? misuseNote);
  return (
    <>
      <header class="top-bar">
        <h1>Gossip Glomers</h1>
        <ChallengeNav step={step} onSelect={goToStep} isSolved={isStepSolved} />
        <Actions workspace={workspace} step={step} onUpload={openUpload} />
      </header>
      <Layout pane={pane}>
        <Lesson
          step={step}
          onSelectStep={goToStep}
          isSolved={isStepSolved}
          limits={chooseLimits(step, runState, grading)}
          hasPartition={getPartition(workspace.options) !== null}
        >
          <PaneLinks failure={stepRun === null ? null : failure} onSelect={setPane} />
        </Lesson>
        <CodePanel
          sectionRef={codePanel}
          step={step}
          code={workspace.code}
          codeRevision={session.codeRevision}
          note={runState.pendingError ?? runNote}
          isStale={runState.isStale}
          highlightedLine={stepRun === null ? null : highlightedLine}
          onChange={(code, isIncomplete) => {
            incompleteCode.current = isIncomplete ? code : null;
            update(() => session.editCode(code));
          }}
          onReplace={(code) => update(() => session.replaceCode(code))}
          onRun={runState.runNow}
        >
          <CodeNotices
            link={link}
            isLinkCode={isLinkCode}
            isSavingRefused={savedWork.hasUnsavedChanges}
            onLeaveLink={() => goToStep(step)}
          />
        </CodePanel>
        {upload !== null && <UploadedRun upload={upload} runner={runner} onClose={returnToCode} />}
        {upload === null && (
          <RunPanel
            workspace={workspace}
            runState={runState}
            recordedCode={recordedCode}
            onChangeSettings={changeSettings}
            notice={
              <SettingsNotice
                workspace={workspace}
                isRunStopped={stepRun?.response.kind === "stopped" && stepRun.response.line === null}
                isPreview={session.isPreview}
                onEndPreview={() => update(() => session.endPreview())}
                onChangeSettings={changeSettings}
              />
            }
            onHighlightLine={setHighlightedLine}
          >
            {grading !== null && (
              <GradeBanner
                grading={grading}
                step={step}
                displayed={stepRun}
                onSelectStep={goToStep}
                onShowFailure={showFailedRun}
              />
            )}
          </RunPanel>
        )}
      </Layout>
      <PaneNav pane={pane} hasRunPassed={visibleRun === null ? null : failure === null} onSelect={setPane} />
      <p class="visually-hidden" role="status">
        {describeStatus(runState, stepRun, grading)}
      </p>
    </>
  );
}

/** A step stays solved even if the user edits its code afterwards. */
function isStepSolved(step: Step): boolean {
  return savedWork.loadSolvedCode(step) !== null;
}

/** Returns the limits as measured by the displayed run, or by the official test if grading failed. */
function chooseLimits(step: Step, runState: RunState, grading: Grading | null): readonly LimitResult[] {
  const { displayed, isSlow } = runState;
  let limits: readonly LimitResult[] = [
    ...listUnmeasuredLimits(step.id),
    ...listRules(step.id).map(createUncheckedRule),
  ];
  if (grading?.failure != null && grading.limits.length > 0) {
    limits = grading.limits;
  } else if (displayed?.workspace.step === step.id && displayed.response.kind === "finished") {
    limits = displayed.response.limits;
  }
  return isSlow ? limits.map((limit) => ({ ...limit, value: null })) : limits;
}

function getLineNote(response: RunResponse): LineNote | null {
  if (response.kind === "finished") return response.error ?? response.blame;
  return response.line === null ? null : { line: response.line, text: response.headline };
}

/** Only the replay can find an interference, so this note arrives after the response. */
function findMisuseNote({ response, run }: DisplayedRun, code: RunCode | null): LineNote | null {
  const finding = response.kind === "finished" ? response.data.findings[0] : undefined;
  const misuse = finding && run && findMarkedMisuse(finding, code, run);
  return misuse ? { line: misuse.culprit.line, text: describeMisuse(misuse) } : null;
}

/** Returns the text that screen readers announce. */
function describeStatus(runState: RunState, stepRun: DisplayedRun | null, grading: Grading | null): string {
  const { pendingError, isRunning } = runState;
  if (pendingError !== null) return `Line ${pendingError.line}: ${pendingError.text}`;
  if (stepRun === null || isRunning) return "";
  const failure = describeFailure(stepRun.response);
  if (failure !== null) return failure;
  if (grading?.failure != null) {
    return `The run is valid, but another test failed: ${grading.failure.headline}`;
  }
  if (grading === null || !hasPassed(grading)) return "The run is valid.";
  return grading.isLinkCode ? "Passed." : "Solved.";
}
