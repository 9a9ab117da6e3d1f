/** The progress or result of grading, above the explanation of the displayed run. */
import { COURSE_ENDING, getTask, nameRun } from "@gossip-glomers/challenges";
import type { JSX } from "preact";
import { describeFailure, explainMissedGoal, type GradingRun, mayPass } from "../lessons/grading.ts";
import { getNextStep, getPart, type Step } from "../lessons/steps.ts";
import type { DisplayedRun } from "../state/displayed-run.ts";
import { canSolve, type Grading, type GradingFailure, hasPassed } from "../state/grader.ts";
import { isSameWorkspace, type Workspace } from "../workspace/workspace.ts";
import { CheckMark } from "./check-mark.tsx";
import { Markup } from "./markup.tsx";

interface Props {
  readonly grading: Grading;
  readonly step: Step;
  readonly workspace: Workspace;
  /** The run below the banner. */
  readonly displayed: DisplayedRun | null;
  readonly onSelectStep: (step: Step) => void;
  readonly onShowFailure: (failure: GradingFailure) => void;
}

/** Returns a prefix for the failure's headline, and an introduction to use when the run is displayed. */
function describeRun(run: GradingRun): { readonly condition: string; readonly introduction: string } {
  switch (run.planned?.kind) {
    case undefined:
      return {
        condition: "With the default settings",
        introduction:
          "The node passed with your settings, but failed with the default settings, shown below.",
      };
    case "extra":
    case "follow-up":
      return {
        condition: `In the ${nameRun(run.planned.name)}`,
        introduction:
          `The short run was valid, but the ${nameRun(run.planned.name)} failed. ${run.planned.difference ?? ""}`.trim(),
      };
    case "official":
      return {
        condition: "In the official test",
        introduction: "The short run was valid, but the longer official test failed.",
      };
  }
}

export function GradeBanner(props: Props): JSX.Element | null {
  const { grading, displayed } = props;
  if (grading.failure !== null) return <Failed {...props} failure={grading.failure} />;
  if (hasPassed(grading) && !canSolve(grading)) {
    const origin = grading.isLinkCode ? "It came from a link" : "It is the starter code";
    return (
      <p class="grade">
        <span>
          <b class="good">Passed.</b> This node passes the official test. {origin}, so it does not solve the
          step for you.
          <Warning {...props} />
        </span>
      </p>
    );
  }
  if (hasPassed(grading)) return <Solved {...props} />;
  if (displayed === null || !mayPass(props.workspace, displayed.response)) return null;
  const isOverLimit = describeFailure(displayed.response) !== null;
  return (
    <p class="grade">
      <span>
        {isOverLimit ? "The short run only estimates the limits." : "The short run passed."} Running the extra
        tests and the official test: {grading.passedRuns} of {grading.totalRuns} done
      </span>
      <progress
        aria-label="Test progress"
        max={grading.totalRuns}
        value={grading.passedRuns + grading.runProgress}
      />
    </p>
  );
}

function Failed(props: Props & { readonly failure: GradingFailure }): JSX.Element {
  const { failure, workspace, onShowFailure } = props;
  const { condition, introduction } = describeRun(failure.run);
  const requirement = failure.condition && <span class="cause">To pass: {failure.condition.text}</span>;
  if (isSameWorkspace(failure.workspace, workspace)) {
    return (
      <p class="grade">
        <span>
          <b class="bad">Not solved yet.</b> {introduction}
          {requirement}
        </span>
      </p>
    );
  }
  return (
    <p class="grade">
      <span>
        <b class="bad">Not solved yet.</b> <strong>{`${condition}: ${failure.headline}`}</strong>
        {failure.cause !== "" && <span class="cause">{failure.cause}</span>}
        {requirement}
      </span>
      <button type="button" class="button" onClick={() => onShowFailure(failure)}>
        Show that run
      </button>
    </p>
  );
}

function Warning({ grading, displayed }: Props): JSX.Element | null {
  const warning = grading.warning ?? (displayed === null ? null : explainMissedGoal(displayed.response));
  if (warning === null) return null;
  return (
    <span class="cause">
      Warning: {warning.headline} {warning.because}
    </span>
  );
}

function Solved(props: Props): JSX.Element {
  const { step, displayed, onSelectStep } = props;
  const nextStep = getNextStep(step);
  const doesDisplayedRunFail = displayed !== null && describeFailure(displayed.response) !== null;
  return (
    <>
      <p class="grade">
        <span>
          <b class="good">
            <CheckMark /> Solved.
          </b>{" "}
          This node passes the official test.
          {doesDisplayedRunFail && " The run below does not affect that."}
          <Warning {...props} />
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
          <code>{COURSE_ENDING.guide}</code>. To run your node on Maelstrom, press <b>Download project</b>,
          and build the project with <code>npm install && npm run build</code>. Its README has Maelstrom’s
          command.
        </p>
      )}
    </>
  );
}
