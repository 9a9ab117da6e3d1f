/** The page: a lesson and the editor on the left, and the run on the right. A phone shows one at a time. */

import { describeMisuse, findMarkedMisuse } from "@gossip-glomers/report";
import type { LimitResult, LineNote, RunResponse } from "@gossip-glomers/report/play";
import { listUnmeasuredLimits } from "@gossip-glomers/report/play";
import type { RunCode } from "@gossip-glomers/trace";
import type { JSX } from "preact";
import { useEffect, useMemo, useRef, useState } from "preact/hooks";
import { describeFailure } from "../lessons/grading.ts";
import { createUncheckedRule, listRules } from "../lessons/rules.ts";
import { getStep, type Step } from "../lessons/steps.ts";
import type { DisplayedRun } from "../state/displayed-run.ts";
import { canSolve, type Grading, hasPassed } from "../state/grader.ts";
import { getPartition } from "../workspace/options.ts";
import { savedWork } from "../workspace/saved-work.ts";
import type { Session } from "../workspace/session.ts";
import { createWorkspace, type RunSettings } from "../workspace/workspace.ts";
import { Actions } from "./actions.tsx";
import { ChallengeNav } from "./challenge-nav.tsx";
import { CodeNotices } from "./code-notices.tsx";
import { CodePanel } from "./code-panel.tsx";
import { GradeBanner } from "./grade-banner.tsx";
import { Layout } from "./layout.tsx";
import { Lesson } from "./lesson.tsx";
import { type Pane, PaneLinks, PaneNav } from "./pane-nav.tsx";
import { RunPanel } from "./run-panel.tsx";
import { PreviewNotice, SettingsNotice } from "./settings-notice.tsx";
import { UploadedRun } from "./uploaded-run.tsx";
import { useRecordedCode } from "./use-recorded-code.ts";
import { useTab } from "./use-tab.ts";
import { useUpload } from "./use-upload.ts";

interface Props {
  readonly createWorker: () => Worker;
  readonly session: Session;
  /** The precomputed run of the initial workspace, if there is one. */
  readonly initialRun: DisplayedRun | null;
}

export function App({ createWorker, session, initialRun }: Props): JSX.Element {
  const { tab, update } = useTab(session, initialRun, createWorker);
  const { workspace, run, grading } = tab.screen;
  const { link } = session;
  const step = getStep(workspace.step);
  const recordedCode = useRecordedCode(createWorker, run);

  const [pane, setPane] = useState<Pane>("lesson");
  // A phone shows only one pane, so switch to the one with the message about an unreadable link.
  useEffect(() => {
    if (link === "damaged" || link === "newer") setPane("code");
  }, [link]);
  const [highlightedLine, setHighlightedLine] = useState<number | null>(null);
  useEffect(() => setHighlightedLine(null), [run]);
  const { upload, openUpload, closeUpload } = useUpload(() => setPane("run"));
  const codePanel = useRef<HTMLElement>(null);

  const goToStep = (target: Step): void => {
    setPane("lesson");
    closeUpload();
    update(() => session.openStep(target));
  };
  const returnToCode = (): void => {
    closeUpload();
    // The code panel is hidden, and cannot take the focus, until the next render.
    requestAnimationFrame(() => codePanel.current?.focus());
  };
  const changeSettings = (settings: Partial<RunSettings>): void =>
    update(() => session.changeSettings(settings));
  const runNow = (): void => tab.runNow();

  const failure = run === null ? null : describeFailure(run.response);
  const misuseNote = useMemo(() => run && findMisuseNote(run, recordedCode), [run, recordedCode]);
  const note = run === null || upload !== null ? null : (getLineNote(run.response) ?? misuseNote);
  const notice = session.isPreview ? (
    <PreviewNotice onEndPreview={() => update(() => session.endPreview())} />
  ) : (
    <SettingsNotice
      settings={workspace}
      defaults={createWorkspace(step)}
      isRunStopped={isStoppedWithoutLine(run)}
      onChangeSettings={changeSettings}
    />
  );
  return (
    <>
      <header class="top-bar">
        <h1>Gossip Glomers</h1>
        <ChallengeNav step={step} onSelect={goToStep} isSolved={isStepSolved} />
        <Actions
          workspace={workspace}
          step={step}
          onShare={(hash) => session.recordSharedLink(hash)}
          onUpload={openUpload}
        />
      </header>
      <Layout pane={pane}>
        <Lesson
          step={step}
          onSelectStep={goToStep}
          isSolved={isStepSolved}
          limits={chooseLimits(step, run, grading)}
          hasPartition={getPartition(workspace.options) !== null}
        >
          <PaneLinks failure={failure} onSelect={setPane} />
        </Lesson>
        <CodePanel
          sectionRef={codePanel}
          step={step}
          code={workspace.code}
          codeRevision={session.codeRevision}
          note={note}
          isStale={run === null}
          highlightedLine={highlightedLine}
          onChange={(code, isIncomplete) => update(() => tab.editCode(code, isIncomplete))}
          onReplace={(code) => update(() => session.replaceCode(code))}
          onRun={runNow}
        >
          <CodeNotices
            link={link}
            isSavingRefused={savedWork.hasUnsavedChanges}
            onLeaveLink={() => goToStep(step)}
          />
        </CodePanel>
        {upload !== null && (
          <UploadedRun upload={upload} createWorker={createWorker} onClose={returnToCode} />
        )}
        {upload === null && (
          <RunPanel
            workspace={workspace}
            displayed={run}
            onRun={runNow}
            recordedCode={recordedCode}
            onChangeSettings={changeSettings}
            notice={notice}
            onHighlightLine={setHighlightedLine}
          >
            {grading !== null && (
              <GradeBanner
                grading={grading}
                step={step}
                workspace={workspace}
                displayed={run}
                onSelectStep={goToStep}
                onShowFailure={(failed) => tab.showFailure(failed)}
              />
            )}
          </RunPanel>
        )}
      </Layout>
      <PaneNav pane={pane} hasRunPassed={run === null ? null : failure === null} onSelect={setPane} />
      <p class="visually-hidden" role="status">
        {describeStatus(run, grading)}
      </p>
    </>
  );
}

/** A step stays solved even if the user edits its code afterwards. */
function isStepSolved(step: Step): boolean {
  return savedWork.loadSolvedCode(step) !== null;
}

/** Returns the limits as measured by the displayed run, or by grading if that gave another verdict. */
function chooseLimits(step: Step, run: DisplayedRun | null, grading: Grading | null): readonly LimitResult[] {
  const isShortRunFailing = run !== null && describeFailure(run.response) !== null;
  const isOverruled =
    grading !== null && (grading.failure !== null || (hasPassed(grading) && isShortRunFailing));
  if (isOverruled && grading.limits.length > 0) return grading.limits;
  if (run?.response.kind === "finished") return run.response.limits;
  // List every limit even without a result, so that the editor below does not move while the user types.
  return [...listUnmeasuredLimits(step.id), ...listRules(step.id).map(createUncheckedRule)];
}

function isStoppedWithoutLine(run: DisplayedRun | null): boolean {
  return run?.response.kind === "stopped" && run.response.line === null;
}

function getLineNote(response: RunResponse): LineNote | null {
  if (response.kind === "finished") return response.error ?? response.blame;
  return response.line === null ? null : { line: response.line, text: response.headline };
}

/**
 * Returns the note for a race between two handlers. Only the replay can find one, so it arrives after the
 * response.
 */
function findMisuseNote({ response, run }: DisplayedRun, code: RunCode | null): LineNote | null {
  const finding = response.kind === "finished" ? response.data.findings[0] : undefined;
  const misuse = finding && run && findMarkedMisuse(finding, code, run);
  return misuse ? { line: misuse.culprit.line, text: describeMisuse(misuse) } : null;
}

/** Returns the text that screen readers announce. */
function describeStatus(run: DisplayedRun | null, grading: Grading | null): string {
  if (run === null) return "";
  const failure = describeFailure(run.response);
  if (failure !== null) return failure;
  if (grading?.failure != null) {
    return `The run is valid, but another test failed: ${grading.failure.headline}`;
  }
  if (grading === null || !hasPassed(grading)) return "The run is valid.";
  return canSolve(grading) ? "Solved." : "Passed.";
}
