/** Takes the official runs in the background, once a short run went well. What comes out belongs to a step and to the code that ran. */
import { useEffect, useRef, useState } from "preact/hooks";
import { type ExamRun, examOf, missedIn, shortfallOf } from "../exam.ts";
import { keep, kept } from "../kept.ts";
import { type Step, stepOf } from "../lessons/steps.ts";
import type { Runner } from "../runner.ts";
import type { Work } from "../work.ts";
import type { Limit } from "../worker/outcome.ts";
import { type Shown, shownOf } from "./use-run.ts";

export interface Exam {
  readonly step: string;
  readonly code: string;
  readonly passed: number;
  readonly of: number;
  readonly failed: Failed | null;
  readonly limits: readonly Limit[];
}

export interface Failed {
  readonly run: ExamRun;
  readonly why: string;
  /** Of a missed limit; empty if none is known. */
  readonly cause: string;
  /** Null of a valid run that missed a limit. Its story would tell nothing of that. */
  readonly shown: Shown | null;
}

/** @returns what is known of this very code; null if nothing is */
export function useExam(makeRunner: () => Runner, work: Work, shown: Shown | null): Exam | null {
  const runner = useRef<Runner | null>(null);
  const [exam, set] = useState<Exam | null>(null);
  const now = useRef(work.step);
  now.current = work.step;
  const underWay = useRef<AbortController | null>(null);
  const restart = (): AbortController => {
    underWay.current?.abort();
    runner.current?.cancel();
    underWay.current = new AbortController();
    return underWay.current;
  };
  const isOf = (one: Exam | null): boolean =>
    one !== null && one.step === work.step && one.code === work.code;
  const isOver = isOf(exam) && (exam?.failed != null || exam?.passed === exam?.of);
  const isGood =
    shown !== null &&
    shown.work.code === work.code &&
    shown.work.step === work.step &&
    shortfallOf(shown.outcome) === null;

  useEffect(() => {
    const step = stepOf(work.step);
    if (!isGood || isOver || isSolved(work) || step === null) return;
    runner.current ??= makeRunner();
    void take(runner.current, step, work.code, restart().signal, set);
    // Who goes on to another step gets the tick all the same.
    return () => void (now.current === step.id && restart());
  }, [isGood, work.step, work.code]);

  // One that was given up is no longer under way.
  if (isOver || (isGood && isOf(exam))) return exam;
  if (!isSolved(work)) return null;
  return { step: work.step, code: work.code, passed: 1, of: 1, failed: null, limits: [] };
}

async function take(
  runner: Runner,
  step: Step,
  code: string,
  signal: AbortSignal,
  tell: (exam: Exam) => void,
): Promise<void> {
  const runs = examOf(step);
  let exam: Exam = { step: step.id, code, passed: 0, of: runs.length, failed: null, limits: [] };
  tell(exam);
  for (const run of runs) {
    const work = { step: step.id, code, options: run.options, seed: run.seed };
    const order = await runner.prepare(work);
    if ("text" in order || signal.aborted) return;
    const began = performance.now();
    const outcome = await runner.run({ ...order, isExam: true });
    if (outcome === null || signal.aborted) return;
    const why = shortfallOf(outcome);
    const cause = missedIn(outcome)?.because ?? "";
    const isValid = "data" in outcome && outcome.data.valid === true;
    const limits = isValid && run.hardship === null ? outcome.limits : exam.limits;
    exam =
      why === null
        ? { ...exam, limits, passed: exam.passed + 1 }
        : {
            ...exam,
            limits,
            failed: {
              run,
              why,
              cause,
              shown: isValid ? null : shownOf(work, outcome, performance.now() - began),
            },
          };
    if (exam.passed === exam.of) keep("solved", step.id, code);
    tell(exam);
    if (why !== null) return;
  }
}

/** Whether this very code has solved its step. */
export function isSolved({ step, code }: Pick<Work, "step" | "code">): boolean {
  return kept("solved", step) === code;
}
