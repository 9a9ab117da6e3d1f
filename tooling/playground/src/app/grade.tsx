/** What the official runs say of the node, above the story of the run that is shown. */
import type { JSX } from "preact";
import { nextOf, type Step } from "../lessons/steps.ts";
import { Tick } from "./tick.tsx";
import type { Exam, Failed } from "./use-exam.ts";

interface Props {
  readonly exam: Exam;
  readonly step: Step;
  /** Whether the run below went well, too. */
  readonly isGood: boolean;
  readonly go: (step: Step) => void;
  /** Whether the run below is the one that failed. */
  readonly isFailed: boolean;
  readonly see: (failed: Failed) => void;
  /** Leads back to the short run; null from there. */
  readonly leave: (() => void) | null;
}

const OFFICIAL = {
  when: "In the challenge’s own test",
  reason: "The short run went well, but not this longer one, the challenge’s own test.",
};

export function Grade({ exam, step, isGood, isFailed, go, see, leave }: Props): JSX.Element {
  const { passed, failed, of } = exam;
  const next = nextOf(step);
  if (failed !== null) {
    const { when: before, reason } = failed.run.hardship ?? OFFICIAL;
    return (
      <p class="grade">
        <span>
          <b class="bad">Not good enough yet.</b>{" "}
          {isFailed ? reason : <strong>{`${before}: ${failed.why}`}</strong>}
          {!isFailed && failed.cause !== "" && <span class="cause">{failed.cause}</span>}
        </span>
        {!isFailed && (
          <button type="button" class="button" onClick={() => see(failed)}>
            Show that run
          </button>
        )}
        {isFailed && leave !== null && (
          <button type="button" class="button" onClick={leave}>
            Back to the short run
          </button>
        )}
      </p>
    );
  }
  if (passed < of) {
    return (
      <p class="grade">
        <span>
          The short run went well. Now the challenge’s own, longer test: {passed} of {of} runs done
        </span>
      </p>
    );
  }
  return (
    <p class="grade">
      <span>
        <b class="good">
          <Tick /> Solved.
        </b>{" "}
        This node passes the challenge’s own test.
        {!isGood && " The run below asks more of it."}
      </span>
      {next !== null && (
        <button type="button" class="primary" onClick={() => go(next)}>
          Next: {next.id} {next.title}
        </button>
      )}
    </p>
  );
}
