/** The left side's upper part: what a step asks, or what a node can use for it. */
import type { ComponentChildren, JSX } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import { conversationOf } from "../lessons/nodes.ts";
import { reference } from "../lessons/reference.ts";
import { type Step, steps } from "../lessons/steps.ts";
import type { Limit } from "../worker/outcome.ts";
import { Marked } from "./marked.tsx";
import { Tick } from "./tick.tsx";

interface Props {
  readonly step: Step;
  readonly go: (step: Step) => void;
  readonly isSolved: (step: Step) => boolean;
  readonly limits: readonly Limit[];
  /** Whether the network breaks in the run, so that nothing is measured. */
  readonly isCut: boolean;
  /** Whether people run a program of their own: then nothing is said of our first node, nor of what nodes can use here. */
  readonly isOwnProgram?: boolean;
  /** What stands below the task. */
  readonly children?: ComponentChildren;
}

const TABS = ["Task", "Reference", "Messages"] as const;

export function Lesson({
  step,
  go,
  isSolved,
  limits,
  isCut,
  isOwnProgram = false,
  children,
}: Props): JSX.Element {
  const [tab, show] = useState<(typeof TABS)[number]>("Task");
  const section = useRef<HTMLElement>(null);
  const last = useRef(step);
  // Another step is read from its beginning, also by those who do not see it.
  useEffect(() => {
    if (last.current === step) return;
    last.current = step;
    show("Task");
    section.current?.scrollTo(0, 0);
    section.current?.focus();
  }, [step]);
  const siblings = steps.filter(({ challenge }) => challenge === step.challenge);
  const all = TABS.filter((one) => !isOwnProgram || one !== "Reference");
  // Beside the task, one link leads to all help.
  const tabs = tab === "Task" ? all.slice(1, 2) : all;
  const choose = (one: typeof tab): void => {
    show(one);
    if (one === "Task") section.current?.focus();
  };
  // A challenge without parts has room for it beside the tabs.
  const title = <h2>{step.title}</h2>;
  return (
    <section class="lesson" aria-label={`Lesson: ${step.title}`} tabIndex={-1} ref={section}>
      <div class="bar">
        {siblings.length === 1 && title}
        {siblings.length > 1 && (
          <nav class="steps" aria-label="Steps">
            {siblings.map((one) => (
              <button
                type="button"
                key={one.id}
                aria-current={one === step ? "step" : undefined}
                onClick={() => go(one)}
              >
                {one.id}
                {isSolved(one) && <Tick />}
              </button>
            ))}
          </nav>
        )}
        <nav class={tab === "Task" ? "tabs links" : "tabs"} aria-label="Help">
          {tabs.map((one) => (
            <button type="button" key={one} aria-pressed={one === tab} onClick={() => choose(one)}>
              {one}
            </button>
          ))}
        </nav>
      </div>
      {tab === "Task" && siblings.length > 1 && title}
      {tab === "Task" && (
        <Task step={step} limits={limits} isCut={isCut} go={go} isOwnProgram={isOwnProgram} />
      )}
      {tab === "Task" && children}
      {tab === "Reference" && <Reference step={step} />}
      {tab === "Messages" && <Messages step={step} />}
    </section>
  );
}

function Task({
  step,
  limits,
  isCut,
  go,
  isOwnProgram = false,
}: Omit<Props, "isSolved" | "children">): JSX.Element {
  const demonstration = steps.find(({ id }) => id === "3c");
  return (
    <>
      {(isOwnProgram ? step.text.slice(0, 1) : step.text).map((paragraph) => (
        <p key={paragraph}>
          <Marked text={paragraph} />
        </p>
      ))}
      {step.example !== undefined && !isOwnProgram && (
        <pre>
          {step.example.split("\n").map((line, index) => (
            <span key={index}>{`${line}\n`}</span>
          ))}
        </pre>
      )}
      {limits.length > 0 && (
        <ul class="limits">
          {limits.map(({ text, value, shortfall }) => (
            <li key={text}>
              <span>{text}</span>
              {value !== null && (
                <b class={shortfall === null ? "good" : "bad"}>
                  {value}
                  <span class="unseen">{shortfall === null ? ", kept" : ", not kept"}</span>
                </b>
              )}
            </li>
          ))}
        </ul>
      )}
      {limits.length > 0 && isCut && <p class="aside">These limits do not apply while the network is cut.</p>}
      {step === steps[0] && !isOwnProgram && demonstration !== undefined && (
        <p>
          <button type="button" class="link" onClick={() => go(demonstration)}>
            Look ahead: what happens when a network breaks?
          </button>{" "}
          To come back, choose “1&nbsp;{step.challenge}” at the top.
        </p>
      )}
    </>
  );
}

function Reference({ step }: Pick<Props, "step">): JSX.Element {
  const isFirst = ({ name }: (typeof reference)[number]): boolean => step.help.includes(name);
  return (
    <dl class="reference">
      {[...reference.filter(isFirst), ...reference.filter((entry) => !isFirst(entry))].map((entry) => (
        <div key={entry.name} class={isFirst(entry) ? "helps" : ""}>
          <dt>
            <code>
              <b>{entry.name}</b>
              {entry.call}
            </code>
          </dt>
          <dd>
            <Marked text={entry.says} />
            {entry.example !== undefined && <pre>{entry.example}</pre>}
          </dd>
        </div>
      ))}
    </dl>
  );
}

/** What clients say and hear, as it travels. */
function Messages({ step }: Pick<Props, "step">): JSX.Element {
  return (
    <>
      <p>What a client sends, and what your node must answer:</p>
      <dl class="messages">
        {conversationOf(step).map(([request, reply], index) => (
          <div key={index}>
            <dt>
              <code>{JSON.stringify(request)}</code>
            </dt>
            <dd>
              <code>{JSON.stringify(reply)}</code>
            </dd>
          </div>
        ))}
      </dl>
    </>
  );
}
