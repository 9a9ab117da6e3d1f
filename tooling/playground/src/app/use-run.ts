/** Runs the node whenever something changes. What is shown always belongs to what is worked on, or is marked as older. */
import { type Run, runOfEvents } from "@gossip-glomers/checkers";
import { parseTrace } from "@gossip-glomers/history";
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { shortfallOf } from "../exam.ts";
import { withCut } from "../options.ts";
import type { Runs } from "../runner.ts";
import type { Work } from "../work.ts";
import type { Note, Outcome } from "../worker/outcome.ts";

/** Somebody who types pauses for longer than this when a thought is written down. */
const PAUSE_MS = 300;
/** Most runs take less. Of those that take longer, nobody should think that the last result is theirs. */
const SLOW_MS = 400;
/** Half a statement is no mistake yet. So long after the last letter, what came of it takes the place of the last run. */
const STUCK_MS = 5000;

export interface Shown {
  readonly outcome: Outcome;
  /** What was run. */
  readonly work: Work;
  /** Null of a run that was stopped. */
  readonly run: Run | null;
  /** Milliseconds from the order to the outcome. */
  readonly took: number;
}

export interface Running {
  readonly shown: Shown | null;
  /** Also while somebody types, as what is shown belongs to older code then. */
  readonly isRunning: boolean;
  /** Whether the run takes so long that the last result is out of place. */
  readonly isSlow: boolean;
  /** Whether what is shown was said of other code, or of another run. */
  readonly isOld: boolean;
  /** Why the code is none, or what it threw while somebody writes it. */
  readonly mistake: Note | null;
  readonly again: () => void;
  /** Shows a run that was made elsewhere. */
  readonly show: (shown: Shown) => void;
}

/**
 * @param first what is known before anything has run
 * @param isHalfway whether something is still missing where somebody types
 */
export function useRun(
  runner: Runs,
  work: Work,
  first: Shown | null,
  isHalfway: { readonly current: boolean } = { current: false },
): Running {
  const [shown, show] = useState(first);
  const [isRunning, setRunning] = useState(first === null);
  const [isSlow, setSlow] = useState(false);
  const [mistake, setMistake] = useState<Note | null>(null);
  const last = useRef({ started: first?.work ?? null, timer: 0, slowTimer: 0, isBusy: false });
  const latest = useRef(work);
  latest.current = work;
  const isWanted = (): boolean => isSame(latest.current, work);
  const finish = (): void => {
    clearTimeout(last.current.slowTimer);
    last.current.isBusy = false;
    setRunning(false);
    setSlow(false);
  };
  const giveUp = (): void => {
    clearTimeout(last.current.slowTimer);
    if (last.current.isBusy) runner.cancel();
    last.current.isBusy = false;
  };

  /** @param isAsked whether somebody wants it run now, and does not only pause while typing */
  const start = async (isAsked: boolean): Promise<void> => {
    clearTimeout(last.current.timer);
    last.current.started = work;
    const order = await runner.prepare(work);
    if (!isWanted()) return;
    const give = (outcome: Outcome, took: number): void => {
      const reveal = (): void => {
        setMistake(null);
        show(shownOf(work, outcome, took));
      };
      // While a cut is dragged, the next run follows at once.
      if (isWanted()) finish();
      const error = errorIn(outcome);
      const before = shown?.work.step === work.step ? shown.outcome : null;
      // What the last run suffered from, too, is nothing half-written.
      const isOld = before !== null && error?.text === errorIn(before)?.text;
      if (isAsked || error === null || before === null || isOld) reveal();
      else if (isWanted()) {
        setMistake(error);
        last.current.timer = window.setTimeout(reveal, STUCK_MS);
      }
    };
    if ("text" in order) {
      const { line, text } = order;
      return give({ headline: text, because: `It is on line ${line}.`, line, isUnfinished: true }, 0);
    }
    setRunning(true);
    last.current.isBusy = true;
    clearTimeout(last.current.slowTimer);
    last.current.slowTimer = window.setTimeout(() => setSlow(true), SLOW_MS);
    const began = performance.now();
    const outcome = await runner.run(order);
    if (outcome !== null) give(outcome, performance.now() - began);
  };
  // Not after the next frame: the worker can run while the page is drawn.
  useLayoutEffect(() => {
    const { started, timer } = last.current;
    clearTimeout(timer);
    if (shown !== null && isSame(shown.work, work)) {
      giveUp();
      setMistake(null);
      return finish();
    }
    // Only typing has pauses. A cut that is dragged is followed at once.
    const isTyped = started !== null && started.step === work.step && started.code !== work.code;
    // Nobody waits for what older code does. It may flood the network, or never end.
    if (isTyped) giveUp();
    setRunning(true);
    if (isTyped)
      last.current.timer = window.setTimeout(start, isHalfway.current ? STUCK_MS : PAUSE_MS, false);
    else void start(true);
  }, [work]);
  const isOfOther = shown !== null && storyKeyOf(shown.work) !== storyKeyOf(work);
  return {
    shown,
    isRunning,
    isSlow,
    isOld: isRunning && (isOfOther || mistake !== null),
    mistake,
    again: () => void start(true),
    show,
  };
}

/** What the code itself does wrong, if the run is not good. */
function errorIn(outcome: Outcome): Note | null {
  if ("data" in outcome) return shortfallOf(outcome) === null ? null : outcome.error;
  const { headline, line, isUnfinished = false } = outcome;
  return isUnfinished && line !== null ? { line, text: headline } : null;
}

export function shownOf(work: Work, outcome: Outcome, took: number): Shown {
  return { work, outcome, run: runIn(outcome), took };
}

export function runIn(outcome: Outcome): Run | null {
  return "data" in outcome ? runOfEvents(parseTrace(outcome.trace).events) : null;
}

/**
 * What a story belongs to: all but the cut. While that is dragged there are many runs a second, and what is shown neither fades nor
 * scrolls.
 */
export function storyKeyOf({ step, code, options, seed }: Work): string {
  return JSON.stringify([step, code, withCut(options, null), seed]);
}

export function isSame(one: Work, other: Work): boolean {
  return (
    one.step === other.step &&
    one.code === other.code &&
    one.options === other.options &&
    one.seed === other.seed
  );
}
