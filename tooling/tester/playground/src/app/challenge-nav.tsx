import type { JSX } from "preact";
import { useEffect, useRef } from "preact/hooks";
import { CHALLENGE_STARTS, listChallengeSteps, type Step } from "../lessons/steps.ts";
import { CheckMark } from "./check-mark.tsx";

interface Props {
  readonly step: Step;
  readonly onSelect: (step: Step) => void;
  readonly isSolved: (step: Step) => boolean;
}

/** The six challenges, in the top bar. */
export function ChallengeNav({ step, onSelect, isSolved }: Props): JSX.Element {
  const nav = useRef<HTMLElement>(null);
  // Only three or four challenges fit on a phone, so the current one is scrolled into view.
  useEffect(() => {
    nav.current?.querySelector("[aria-current]")?.scrollIntoView({ block: "nearest", inline: "nearest" });
  }, [step.challenge]);
  return (
    <nav aria-label="Challenges" ref={nav}>
      {CHALLENGE_STARTS.map((firstStep, index) => (
        <button
          type="button"
          key={firstStep.id}
          aria-current={firstStep.challenge === step.challenge ? "page" : undefined}
          onClick={() => onSelect(firstStep)}
        >
          {index + 1} {firstStep.challenge}
          {listChallengeSteps(firstStep).every(isSolved) && <CheckMark />}
        </button>
      ))}
    </nav>
  );
}
