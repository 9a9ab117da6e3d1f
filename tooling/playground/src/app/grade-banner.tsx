/** The progress or result of grading, above the explanation of the displayed run. */
import { COURSE_ENDING, getTask } from "@gossip-glomers/engine";
import type { JSX } from "preact";
import { describeFailure, explainMissedGoal, type GradingRun } from "../lessons/grading.ts";
import { getNextStep, getPart, type Step } from "../lessons/steps.ts";
import { CheckMark } from "./check-mark.tsx";
import type { DisplayedRun } from "./displayed-run.ts";
import { Markup } from "./markup.tsx";
import { type Grading, type GradingFailure, hasPassed } from "./use-grading.ts";

interface Props {
  readonly grading: Grading;
  readonly step: Step;
  /** The run below the banner. */
  readonly displayed: DisplayedRun | null;
  readonly onSelectStep: (step: Step) => void;
  readonly onShowFailure: (failure: GradingFailure) => void;
  /** Returns to the short run. Null if that is shown already. */
  readonly onEndPreview: (() => void) | null;
}

/** Returns the words before the headline of a failure, and those that introduce the run when it is shown. */
function describeRun(run: GradingRun): { readonly condition: string; readonly introduction: string } {
  switch (run.planned?.kind) {
    case undefined:
      return {
        condition: "With the step’s own settings",
        introduction: "Your settings went well, but not those of the step, as in this run.",
      };
    case "hard":
    case "follow-up":
      return {
        condition: `In the ${run.planned.name} run`,
        introduction: `The short run went well, but not this one. ${run.planned.difference ?? ""}`.trim(),
      };
    case "official":
      return {
        condition: "In the official run",
        introduction: "The short run went well, but not this longer one, the official run.",
      };
  }
}

export function GradeBanner(props: Props): JSX.Element {
  const { grading } = props;
  if (grading.failure !== null) return <Failed {...props} failure={grading.failure} />;
  if (hasPassed(grading)) return <Solved {...props} />;
  return (
    <p class="grade">
      <span>
        The short run went well. Now the hard runs, which provoke common bugs, and the official run:{" "}
        {grading.passedRuns} of {grading.totalRuns} runs done
      </span>
      <progress
        aria-label="The hard runs and the official run"
        max={grading.totalRuns}
        value={grading.passedRuns + grading.runProgress}
      />
    </p>
  );
}

function Failed(props: Props & { readonly failure: GradingFailure }): JSX.Element {
  const { failure, displayed, onShowFailure, onEndPreview } = props;
  const { options, seed } = failure.run;
  const { condition, introduction } = describeRun(failure.run);
  const isDisplayed = displayed?.workspace.options === options && displayed.workspace.seed === seed;
  if (isDisplayed) {
    return (
      <p class="grade">
        <span>
          <b class="bad">Not good enough yet.</b> {introduction}
        </span>
        {onEndPreview !== null && (
          <button type="button" class="button" onClick={onEndPreview}>
            Back to the short run
          </button>
        )}
      </p>
    );
  }
  return (
    <p class="grade">
      <span>
        <b class="bad">Not good enough yet.</b> <strong>{`${condition}: ${failure.headline}`}</strong>
        {failure.cause !== "" && <span class="cause">{failure.cause}</span>}
      </span>
      <button type="button" class="button" onClick={() => onShowFailure(failure)}>
        Show that run
      </button>
    </p>
  );
}

function Solved({ grading, step, displayed, onSelectStep }: Props): JSX.Element {
  const nextStep = getNextStep(step);
  const doesDisplayedRunFail = displayed !== null && describeFailure(displayed.response) !== null;
  const warning = grading.warning ?? (displayed === null ? null : explainMissedGoal(displayed.response));
  return (
    <>
      <p class="grade">
        <span>
          <b class="good">
            <CheckMark /> Solved.
          </b>{" "}
          This node passes the official run.
          {doesDisplayedRunFail && " The run below asks more of it."}
          {warning !== null && (
            <span class="cause">
              Warning: {warning.headline} {warning.because}
            </span>
          )}
        </span>
        {nextStep !== null && (
          <button type="button" class="primary" onClick={() => onSelectStep(nextStep)}>
            Next: {nextStep.id} {nextStep.title}
          </button>
        )}
      </p>
      <p class="step-summary">
        <Markup text={getTask(step.id).summary} /> Our write-up is in{" "}
        <code>packages/{getPart(step).challenge}</code>.
      </p>
      {nextStep === null && (
        <p class="step-summary">
          That was the last step. <Markup text={COURSE_ENDING.text} /> To read and test it, see{" "}
          <code>{COURSE_ENDING.guide}</code>. To run your node on Maelstrom, press <b>Take home</b>, and build
          the project with <code>npm install && npm run build</code>. Its README has Maelstrom’s command.
        </p>
      )}
    </>
  );
}
