/** The lesson panel. Its tabs show the step's task, the API reference, or example messages. */
import type { ComponentChildren, JSX } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import { listChallengeSteps, STEPS, type Step } from "../lessons/steps.ts";
import { savedWork } from "../workspace/saved-work.ts";
import { CheckMark } from "./check-mark.tsx";
import { ExampleMessages, Reference } from "./reference.tsx";
import { Task, type TaskProps } from "./task.tsx";

interface Props extends TaskProps {
  readonly isSolved: (step: Step) => boolean;
  /** Shown below the task. */
  readonly children?: ComponentChildren;
}

export const LESSON_ID = "lesson";

type Tab = "Task" | "Reference" | "Messages";

export function Lesson({ isSolved, children, ...taskProps }: Props): JSX.Element {
  const { step, onSelectStep, isExternalProgram = false } = taskProps;
  const [tab, setTab] = useState<Tab>("Task");
  const [isCollapsed, setIsCollapsed] = useState(false);
  // The counts are kept here, so that hints stay open while the user visits another tab or step. The saved
  // count is read only once, because a hint that another browser tab reveals must not take the focus in this
  // one.
  const [hintCounts, setHintCounts] = useState<Readonly<Record<string, number>>>(loadHintCounts);
  const hintCount = hintCounts[step.id] ?? 0;
  const revealHint = (): void => {
    savedWork.saveHintCount(step, hintCount + 1);
    setHintCounts({ ...hintCounts, [step.id]: hintCount + 1 });
  };
  const section = useRef<HTMLElement>(null);
  const previousStep = useRef(step);
  // When the step changes, scroll to the top. Also move the focus, so that a screen reader starts there too.
  useEffect(() => {
    if (previousStep.current === step) return;
    previousStep.current = step;
    setTab("Task");
    setIsCollapsed(false);
    section.current?.scrollTo(0, 0);
    section.current?.focus();
  }, [step]);

  const selectTab = (selected: Tab): void => {
    setTab(selected);
    setIsCollapsed(false);
    if (selected === "Task") section.current?.focus();
  };
  const helpTabs: readonly Tab[] = isExternalProgram ? ["Messages"] : ["Reference", "Messages"];
  // The Task tab shows a single help link, which reveals the other tabs.
  const tabs: readonly Tab[] = tab === "Task" ? helpTabs.slice(0, 1) : ["Task", ...helpTabs];
  const hasSeveralSteps = listChallengeSteps(step).length > 1;
  const title = <h2>{step.title}</h2>;
  return (
    <section
      id={LESSON_ID}
      class={isCollapsed ? "lesson collapsed" : "lesson"}
      aria-label={`Lesson: ${step.title}`}
      tabIndex={-1}
      ref={section}
    >
      <div class="lesson-bar">
        {hasSeveralSteps ? <StepNav step={step} isSolved={isSolved} onSelectStep={onSelectStep} /> : title}
        <nav class={tab === "Task" ? "tabs links" : "tabs"} aria-label="Help">
          {tabs.map((name) => (
            <button type="button" key={name} aria-pressed={name === tab} onClick={() => selectTab(name)}>
              {name}
            </button>
          ))}
        </nav>
        <button
          type="button"
          class="collapse"
          aria-expanded={!isCollapsed}
          onClick={() => setIsCollapsed(!isCollapsed)}
        >
          {isCollapsed ? "Expand" : "Collapse"}
        </button>
      </div>
      {tab === "Task" && (
        <>
          {hasSeveralSteps && title}
          <Task {...taskProps} isSolved={isSolved(step)} hintCount={hintCount} onRevealHint={revealHint} />
          {children}
        </>
      )}
      {tab === "Reference" && <Reference step={step} />}
      {tab === "Messages" && <ExampleMessages step={step} />}
    </section>
  );
}

function loadHintCounts(): Readonly<Record<string, number>> {
  return Object.fromEntries(STEPS.map((step) => [step.id, savedWork.loadHintCount(step)]));
}

function StepNav(props: Pick<Props, "step" | "isSolved" | "onSelectStep">): JSX.Element {
  const { step: currentStep, isSolved, onSelectStep } = props;
  return (
    <nav class="steps" aria-label="Steps">
      {listChallengeSteps(currentStep).map((step) => (
        <button
          type="button"
          key={step.id}
          aria-current={step === currentStep ? "step" : undefined}
          onClick={() => onSelectStep(step)}
        >
          {step.id}
          {isSolved(step) && <CheckMark />}
        </button>
      ))}
    </nav>
  );
}
