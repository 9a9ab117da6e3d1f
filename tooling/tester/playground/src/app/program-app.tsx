/**
 * The page of `glomers play --bin` or `--module`. It has the same lessons and runs, but the node is a program
 * on disk.
 */

import { listUnmeasuredLimits } from "@gossip-glomers/report/play";
import type { JSX } from "preact";
import { useEffect, useLayoutEffect, useState } from "preact/hooks";
import { describeFailure } from "../lessons/grading.ts";
import { FIRST_STEP, findStep, getOfficialOptions, getStep, type Step } from "../lessons/steps.ts";
import {
  FIRST_PROGRAM_VERSION,
  type Program,
  programRunner,
  watchProgram,
} from "../runner/program-runner.ts";
import { LiveRun } from "../state/live-run.ts";
import { getNumberOption, getPartition, withOption, withPartition } from "../workspace/options.ts";
import { loadProgramSettings, saveProgramSettings } from "../workspace/program-settings.ts";
import { DEFAULT_SEED, type RunSettings, type Workspace } from "../workspace/workspace.ts";
import { ChallengeNav } from "./challenge-nav.tsx";
import { Layout } from "./layout.tsx";
import { Lesson } from "./lesson.tsx";
import { OpenRun } from "./open-run.tsx";
import { ProgramPanel } from "./program-panel.tsx";
import { RunPanel } from "./run-panel.tsx";
import { SettingsNotice } from "./settings-notice.tsx";
import { UploadedRun } from "./uploaded-run.tsx";
import { useUpload } from "./use-upload.ts";

interface Props {
  readonly program: Program;
  /** Here, the worker only checks uploaded runs. */
  readonly createWorker: () => Worker;
}

export function ProgramApp({ program, createWorker }: Props): JSX.Element {
  const initialStep = findStep(location.hash.slice(1)) ?? findStep(program.challengeId ?? "") ?? FIRST_STEP;
  const isRealTime = program.kind === "bin";
  const [workspace, setWorkspace] = useState(() =>
    createProgramWorkspace(initialStep, FIRST_PROGRAM_VERSION, isRealTime),
  );
  const step = getStep(workspace.step);
  const update = (change: Partial<Workspace>): void => setWorkspace((current) => ({ ...current, ...change }));
  useEffect(() => watchProgram((version) => update({ code: version })), []);
  const [, setRenderCount] = useState(0);
  const [liveRun] = useState(() => new LiveRun(programRunner, () => setRenderCount((count) => count + 1)));
  useLayoutEffect(() => liveRun.follow(workspace), [workspace]);

  // Do not save the official test's settings, or changes to them, because it is too long to repeat on every
  // reload.
  const officialOptions = getOfficialOptions(step);
  const [isOfficialTest, setOfficialTest] = useState(false);
  useEffect(() => {
    if (!isOfficialTest) saveProgramSettings(step.id, workspace);
  }, [workspace]);
  const toggleOfficialTest = (): void => {
    setOfficialTest(!isOfficialTest);
    update(
      isOfficialTest
        ? createProgramWorkspace(step, workspace.code, isRealTime)
        : { options: officialOptions },
    );
  };

  const { upload, openUpload, closeUpload } = useUpload();

  const showStep = (target: Step): void => {
    closeUpload();
    setOfficialTest(false);
    setWorkspace(({ code }) => createProgramWorkspace(target, code, isRealTime));
  };
  const goToStep = (target: Step): void => {
    history.pushState(null, "", `#${target.id}`);
    showStep(target);
  };
  useStepInUrl(initialStep, showStep);

  const displayed = liveRun.findResult(workspace);
  const finished = displayed?.response.kind === "finished" ? displayed.response : null;
  const hasFailed = displayed !== null && describeFailure(displayed.response) !== null;
  const notice = (
    <>
      {hasFailed && step === FIRST_STEP && program.challengeId === null && (
        <p class="notice">
          This is the test of {step.challenge}. If your program solves another challenge, select it at the
          top.
        </p>
      )}
      {!isOfficialTest && (
        <SettingsNotice
          settings={workspace}
          defaults={getDefaults(step, isRealTime)}
          onChangeSettings={update}
        />
      )}
    </>
  );
  return (
    <>
      <header class="top-bar">
        <h1>Gossip Glomers</h1>
        <ChallengeNav step={step} onSelect={goToStep} isSolved={() => false} />
        <span class="actions">
          <OpenRun onUpload={openUpload} />
        </span>
      </header>
      <Layout pane="all">
        <Lesson
          step={step}
          onSelectStep={goToStep}
          isSolved={() => false}
          limits={finished?.limits ?? listUnmeasuredLimits(step.id).filter(({ isGoal }) => isGoal !== true)}
          hasPartition={getPartition(workspace.options) !== null}
          isExternalProgram
        />
        <ProgramPanel
          program={program}
          step={step}
          repeatCommand={finished?.data.replay?.command}
          isOfficialTest={isOfficialTest}
          hasOfficialOptions={workspace.options === officialOptions}
          onToggleOfficialTest={toggleOfficialTest}
        />
        {upload !== null && <UploadedRun upload={upload} createWorker={createWorker} onClose={closeUpload} />}
        {upload === null && (
          <RunPanel
            workspace={workspace}
            displayed={displayed}
            onRun={() => liveRun.runNow()}
            notice={notice}
            onChangeSettings={update}
            isRealTime={isRealTime}
          />
        )}
      </Layout>
    </>
  );
}

/** Puts the initial step into the URL, and follows the browser's back and forward buttons. */
function useStepInUrl(initialStep: Step, showStep: (step: Step) => void): void {
  useEffect(() => {
    history.replaceState(null, "", `#${initialStep.id}`);
    const onPopState = (): void => {
      const target = findStep(location.hash.slice(1));
      if (target !== null) showStep(target);
    };
    addEventListener("popstate", onPopState);
    return () => removeEventListener("popstate", onPopState);
  }, []);
}

function createProgramWorkspace(step: Step, version: string, isRealTime: boolean): Workspace {
  const settings = loadProgramSettings(step.id) ?? getDefaults(step, isRealTime);
  return { step: step.id, code: version, ...settings };
}

function getDefaults(step: Step, isRealTime: boolean): RunSettings {
  return { options: isRealTime ? shortenForRealTime(step.options) : step.options, seed: DEFAULT_SEED };
}

const MIN_REAL_TIME_RATE = 20;

/**
 * Halves the run's duration and raises its request rate, because the user must wait through a real-time run.
 */
function shortenForRealTime(options: string): string {
  let shortened = options;
  for (const flag of ["--time-limit", "--recovery"]) {
    const seconds = getNumberOption(options, flag, 2);
    shortened = withOption(shortened, flag, String(Math.ceil(seconds / 2)));
  }
  const rate = Math.max(getNumberOption(options, "--rate", 0), MIN_REAL_TIME_RATE);
  shortened = withOption(shortened, "--rate", String(rate));
  const partition = getPartition(options);
  if (partition === null) return shortened;
  return withPartition(shortened, { ...partition, from: partition.from / 2, to: partition.to / 2 });
}
