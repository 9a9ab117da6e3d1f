/** The page: a step, a node, and its run side by side. Each change runs the node again. */
import type { JSX } from "preact";
import { useEffect, useMemo, useRef, useState } from "preact/hooks";
import type { Dropped } from "../dropped.ts";
import { shortfallOf } from "../exam.ts";
import { kept } from "../kept.ts";
import { limitsBefore } from "../lessons/limits.ts";
import { solutionOf, startOf } from "../lessons/nodes.ts";
import { type Step, stepOf, steps } from "../lessons/steps.ts";
import { cutIn } from "../options.ts";
import { Runner } from "../runner.ts";
import { loadTools, type Tools, whenRead } from "../texts.ts";
import { useWork, type Work } from "../work.ts";
import type { Note } from "../worker/outcome.ts";
import { Actions } from "./actions.tsx";
import { Challenges } from "./challenges.tsx";
import { Editor } from "./editor.tsx";
import { Grade } from "./grade.tsx";
import { Lesson } from "./lesson.tsx";
import { Result } from "./result.tsx";
import { StoredRun } from "./stored-run.tsx";
import { useDrop } from "./use-drop.ts";
import { type Exam, type Failed, useExam } from "./use-exam.ts";
import { type Shown, useRun } from "./use-run.ts";

interface Props {
  readonly start: () => Worker;
  readonly work: Work;
  readonly known: Shown | null;
}

/** A telephone shows one part at a time. */
const PANES = { lesson: "Lesson", code: "Code", run: "Run" } as const;

export function App({ start, work: first, known }: Props): JSX.Element {
  const { work, edition, change, replace, visit, leave, go } = useWork(first);
  const step = stepOf(work.step) ?? steps[0];
  const runner = useMemo(() => new Runner(start), [start]);
  const isHalfway = useRef(false);
  const running = useRun(runner, work, known, isHalfway);
  const { shown: last, isSlow, mistake } = running;
  const exam = useExam(() => new Runner(start), work, last);
  const shown = isSlow ? null : last;
  // The first story comes before all that is only needed to change it.
  const [tools, setTools] = useState<Tools | null>(null);
  useEffect(() => {
    void whenRead.then(() => runner.warm());
    void loadTools().then(setTools);
  }, [runner]);
  const [pointed, point] = useState<number | null>(null);
  const [dropped, setDropped] = useState<Promise<Dropped> | null>(null);
  const [hasTabbed, setHasTabbed] = useState(false);
  const [pane, setPane] = useState<keyof typeof PANES>("lesson");
  if (step === undefined) throw new Error("there are no steps");

  const open = (files: Promise<Dropped>): void => {
    setPane("run");
    // What is wrong with them is shown in place of a run.
    files.catch(() => {});
    setDropped(files);
  };
  const goTo = (to: Step): void => {
    setPane("lesson");
    setDropped(null);
    go(to);
  };
  useDrop(open);
  const see = ({ run: { hardship, options, seed }, shown }: Failed): void => {
    if (shown !== null) running.show(shown);
    (hardship ? change : visit)({ options, seed });
  };
  // What keeps a step from being solved is shown at once, and not the run that went well.
  const failed = exam?.failed ?? null;
  useEffect(() => {
    if (failed !== null && failed.shown !== null) see(failed);
  }, [failed]);
  const isCurrent = shown !== null && shown.work.step === work.step;
  const shortfall = shown === null ? null : shortfallOf(shown.outcome);
  const measured =
    last?.work.step === work.step && "data" in last.outcome ? last.outcome.limits : limitsBefore(step.id);
  // The figures are those of the run on the right, unless the official run missed a limit.
  const limits = (exam?.failed && exam.limits.length > 0 ? exam.limits : measured).map((limit) =>
    isSlow ? { ...limit, value: null } : limit,
  );
  const earlier = kept("earlier", step.id);
  const code = useRef<HTMLElement>(null);
  const put = (text: string): void => {
    replace(text);
    // The button goes away, and would take the focus with it.
    code.current?.focus();
  };
  const close = (): void => {
    setDropped(null);
    // The code is hidden until the page has been drawn again.
    requestAnimationFrame(() => code.current?.focus());
  };
  const others: readonly (readonly [name: string, code: string | null])[] = [
    ["Start again", startOf(step)],
    ["Show a solution", solutionOf(step)],
    ["Back to my node", earlier],
  ];
  // What was solved stays solved, whatever else is tried there.
  const isStepSolved = ({ id }: Step): boolean => kept("solved", id) !== null;
  return (
    <>
      <header class="top">
        <h1>Gossip Glomers</h1>
        <Challenges step={step} go={goTo} isSolved={isStepSolved} />
        <Actions work={work} step={step} open={open} />
      </header>
      <main class={`bench shows-${pane}`}>
        <Lesson
          step={step}
          go={goTo}
          isSolved={isStepSolved}
          limits={limits}
          isCut={cutIn(work.options) !== null}
        >
          <div class="onward">
            <button type="button" class="primary" onClick={() => setPane("code")}>
              See the code
            </button>
            {isCurrent && shortfall !== null && (
              <button type="button" class="last-run" onClick={() => setPane("run")}>
                <span class="bad">See the last run</span>
                {shortfall}
              </button>
            )}
          </div>
        </Lesson>
        <section
          class="code"
          aria-label="Code"
          tabIndex={-1}
          ref={code}
          onKeyDown={({ key }) => key === "Tab" && setHasTabbed(true)}
        >
          <div class="file">
            <b>node.ts</b>
            <span class="leave">{hasTabbed && "Esc, then Tab leaves the editor"}</span>
            {others.map(
              ([name, code]) =>
                code !== null &&
                code !== work.code && (
                  <button type="button" key={name} onClick={() => put(code)}>
                    {name}
                  </button>
                ),
            )}
          </div>
          {tools !== null && (
            <Editor
              make={tools.codeField}
              key={step.id}
              text={work.code}
              edition={edition}
              change={(code, isOpen) => {
                isHalfway.current = isOpen;
                change({ code });
              }}
              run={running.again}
              note={mistake ?? (isCurrent && dropped === null ? noteOf(shown) : null)}
              isOld={running.isOld}
              pointed={isCurrent ? pointed : null}
            />
          )}
        </section>
        {dropped !== null && <StoredRun opened={dropped} runner={runner} close={close} />}
        {dropped === null && (
          <Result {...running} work={work} change={change} point={point}>
            {exam === null ? null : (
              <Grade
                exam={exam}
                step={step}
                isGood={shortfall === null}
                isFailed={
                  isCurrent &&
                  shown.work.options === failed?.run.options &&
                  shown.work.seed === failed.run.seed
                }
                go={goTo}
                see={see}
                leave={leave}
              />
            )}
          </Result>
        )}
      </main>
      <nav class="panes" aria-label="Parts of the page">
        {(Object.keys(PANES) as (keyof typeof PANES)[]).map((one) => (
          <button
            type="button"
            key={one}
            aria-current={one === pane ? "true" : undefined}
            onClick={() => setPane(one)}
          >
            {PANES[one]}
            {one === "run" && shown !== null && <em class={shortfall === null ? "good" : "bad"} />}
          </button>
        ))}
      </nav>
      <p class="unseen" role="status">
        {mistake !== null && `Line ${mistake.line}: ${mistake.text}`}
        {mistake === null && isCurrent && !running.isRunning && (shortfall ?? spoken(exam))}
      </p>
    </>
  );
}

/** What a good run is worth, for those who do not see it. */
function spoken(exam: Exam | null): string {
  if (exam?.failed != null) return `The run is valid, but the challenge’s own test fails: ${exam.failed.why}`;
  return exam !== null && exam.passed === exam.of ? "Solved." : "The run is valid.";
}

/** What went wrong, at the line that did it: in the words of the story, or an error that the code threw. */
function noteOf({ outcome }: Shown): Note | null {
  if (!("data" in outcome))
    return outcome.line === null ? null : { line: outcome.line, text: outcome.headline };
  return outcome.error ?? outcome.mark ?? null;
}
