/** The text of a step, its limits and its hints. */
import { getTask } from "@gossip-glomers/challenges";
import type { LimitResult } from "@gossip-glomers/report/play";
import type { JSX } from "preact";
import { FIRST_STEP, getPart, getStep, type Step } from "../lessons/steps.ts";
import { Hints } from "./hints.tsx";
import { Markup } from "./markup.tsx";

export interface TaskProps {
  readonly step: Step;
  readonly onSelectStep: (step: Step) => void;
  readonly limits: readonly LimitResult[];
  /** The limits are not measured in a run with a partition. */
  readonly hasPartition: boolean;
  /** Whether the node is a program on disk. Text about our starter code and our API is then left out. */
  readonly isExternalProgram?: boolean;
}

interface Props extends TaskProps {
  /** A solved step leaves out the text about what is wrong with its starter code. */
  readonly isSolved: boolean;
  readonly hintCount: number;
  readonly onRevealHint: () => void;
}

/** The first step links to this one, which shows best what the playground can do. */
const PREVIEW_STEP = getStep("3c");

export function Task(props: Props): JSX.Element {
  const { step, onSelectStep, limits, hasPartition, isExternalProgram = false } = props;
  const { goal } = getTask(step.id);
  return (
    <>
      <p>
        <Markup text={goal} />
      </p>
      {limits.length > 0 && <Limits limits={limits} hasPartition={hasPartition} />}
      {!isExternalProgram && !props.isSolved && (
        <p>
          <Markup text={step.starterText} />
        </p>
      )}
      <Hints
        key={step.id}
        step={step}
        isExternalProgram={isExternalProgram}
        revealedCount={props.hintCount}
        onReveal={props.onRevealHint}
      />
      <details class="conditions">
        <summary>To pass</summary>
        {isExternalProgram && (
          <p class="aside">
            <code>glomers challenges {step.id}</code> checks these conditions. This page checks only the
            validity and the limits of one run.
          </p>
        )}
        <ul>
          {getPart(step).conditions.map(({ id, text, details = "" }) => (
            <li key={id}>
              {text} <Markup text={details} />
            </li>
          ))}
        </ul>
      </details>
      {step === FIRST_STEP && !isExternalProgram && (
        <p>
          <button type="button" class="link" onClick={() => onSelectStep(PREVIEW_STEP)}>
            Look ahead: what happens in a network partition?
          </button>{" "}
          To come back, choose “1&nbsp;{step.challenge}” at the top.
        </p>
      )}
    </>
  );
}

function Limits({ limits, hasPartition }: Pick<TaskProps, "limits" | "hasPartition">): JSX.Element {
  const hasOfficialLimits = limits.some(({ metric }) => metric !== null);
  const showsLatency = limits.some(({ metric }) => metric === "median latency");
  return (
    <>
      <ul class="limits">
        {limits.map(({ text, value, violation, isGoal }) => (
          <li key={text}>
            <span>{`${isGoal === true ? "Optional" : "Required"}: ${text}`}</span>
            {value !== null && (
              <b class={violation === null ? "good" : "bad"}>
                {value}
                <span class="visually-hidden">{violation === null ? ", met" : ", not met"}</span>
              </b>
            )}
          </li>
        ))}
      </ul>
      {showsLatency && (
        <p class="aside">
          Latency is measured up to the last read that missed a value, which happens before the value arrives.
          So it can be lower than the network delay.
        </p>
      )}
      {hasPartition && hasOfficialLimits && (
        <p class="aside">These limits do not apply during a partition.</p>
      )}
    </>
  );
}
