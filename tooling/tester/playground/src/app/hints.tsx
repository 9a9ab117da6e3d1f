/** Reveals a step's hints one at a time, from a question to the solution. */
import type { JSX } from "preact";
import { useEffect, useRef } from "preact/hooks";
import { getGuide } from "../lessons/guides.ts";
import type { Step } from "../lessons/steps.ts";
import { CodeBlock, Markup } from "./markup.tsx";

const STAGES = [
  { stage: "question", label: "Question" },
  { stage: "idea", label: "Idea" },
  { stage: "api", label: "API" },
  { stage: "solution", label: "Solution" },
] as const;

/** The later stages are about our JavaScript API, and do not apply to a program on disk. */
const LANGUAGE_INDEPENDENT_STAGES = STAGES.slice(0, 2);

interface Props {
  readonly step: Step;
  readonly isExternalProgram: boolean;
  readonly revealedCount: number;
  readonly onReveal: () => void;
}

/** Render this with `key={step.id}`, so that changing the step does not move the focus to a hint. */
export function Hints({ step, isExternalProgram, revealedCount, onReveal }: Props): JSX.Element {
  const guide = getGuide(step);
  const stages = isExternalProgram ? LANGUAGE_INDEPENDENT_STAGES : STAGES;
  const next = stages[revealedCount];

  // Focus the new hint so that screen readers announce it, and scroll it into view.
  const latestHint = useRef<HTMLDivElement>(null);
  const initialCount = useRef(revealedCount);
  useEffect(() => {
    if (revealedCount === initialCount.current) return;
    latestHint.current?.focus({ preventScroll: true });
    latestHint.current?.scrollIntoView({ block: "nearest" });
  }, [revealedCount]);

  return (
    <div class="hints">
      {stages.slice(0, revealedCount).map(({ stage, label }, index) => {
        const { text, code } = guide[stage];
        return (
          <div key={stage} class="hint" tabIndex={-1} ref={index === revealedCount - 1 ? latestHint : null}>
            <p>
              <b>{label}.</b> <Markup text={text} />
            </p>
            {code !== undefined && <CodeBlock code={code} />}
          </div>
        );
      })}
      {next !== undefined && (
        <p class="next-hint">
          <button type="button" class="link" onClick={onReveal}>
            Hint {revealedCount + 1} of {stages.length}: {next.label}
          </button>
        </p>
      )}
    </div>
  );
}
