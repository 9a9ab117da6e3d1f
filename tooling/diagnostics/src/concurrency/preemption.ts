/**
 * Adds to an anomaly the preemption that interleaved its requests.
 *
 * A check-then-act holds a lock for every access, so it is no data race, and only a wrong answer reveals it.
 * Handlers are preempted all the time, so that alone says nothing. A preemption is shown if the story is about
 * both the preempted handler and one that overtook it, or if it fell between two critical sections of one of them.
 */

import { perRun, type Run } from "@gossip-glomers/checkers";
import type { Nanoseconds, Preemption } from "@gossip-glomers/history";
import type { Finding } from "../finding.ts";
import { MAX_STEPS } from "../steps/arrange.ts";
import type { StoryStep } from "../story.ts";
import { type Claim, claimToPhrase } from "../wording/claim.ts";
import { type Phrase, phrase } from "../wording/phrase.ts";
import { render } from "../wording/render.ts";
import { fitWordLimit } from "../wording/word-limit.ts";
import { goroutineStep } from "./handler-steps.ts";
import { formatExpression, formatLine, quoteLines } from "./source-lines.ts";

interface NodePreemption extends Preemption {
  readonly node: string;
  readonly start: Nanoseconds;
  readonly end: Nanoseconds;
}

export const findPreemptions: (run: Run) => readonly NodePreemption[] = perRun((run) =>
  run.events.flatMap((event) => {
    if (event.kind !== "preempt") return [];
    const { node, at, preemption } = event;
    const start = at - preemption.age;
    return [{ ...preemption, node, start, end: start + preemption.duration }];
  }),
);

export function addPreemption(run: Run, finding: Finding): Finding {
  const preemption = finding.severity === "error" ? findInterleaving(run, finding) : undefined;
  if (preemption === undefined) return finding;

  const claims = describePreemption(preemption);
  const { source, gap } = preemption;
  const lines = quoteLines(gap === null ? [source] : [gap.unlock, gap.lock]);
  const { story } = finding;
  // The reason is all that a sweep prints for each seed. Sentences for which it has no room become quotes.
  const sentences = claims.map(claimToPhrase);
  const extended = fitWordLimit(story.phrases.because, sentences.slice(0, 1));
  const because = extended.length > story.phrases.because.length ? extended : story.phrases.because;
  const added: readonly Phrase[] = [...sentences.filter((sentence) => !because.includes(sentence)), ...lines];
  const details = [...sentences, ...lines];
  return {
    ...finding,
    story: {
      ...story,
      because: render(because),
      steps: insertStep(story.steps, preemption),
      quotes: [...added.map((line) => render(line)), ...(story.quotes ?? [])],
      phrases: { ...story.phrases, because, quotes: [...added, ...story.phrases.quotes] },
    },
    claims: () => [...(finding.claims?.() ?? []), ...claims],
    details: [...details.map((line) => render(line)), ...finding.details],
    phrases: { ...finding.phrases, details: [...details, ...finding.phrases.details] },
  };
}

function findInterleaving(run: Run, { story }: Finding): NodePreemption | undefined {
  const shown = new Set<number | null | undefined>();
  for (const { message, operation } of story.steps) {
    if (message !== undefined) shown.add(message);
    // A story may show only the reply of an operation.
    if (operation !== undefined) shown.add(run.operationEvents.get(operation)?.request);
  }
  const overtaken = findPreemptions(run).filter(
    ({ message, overtakenBy }) => message !== null && overtakenBy.length > 0,
  );
  const showsHandler = ({ message }: Preemption) => shown.has(message);
  const showsOvertaker = ({ overtakenBy }: Preemption) => overtakenBy.some((id) => shown.has(id));
  const inGaps = overtaken.filter(({ gap }) => gap !== null);
  return (
    [...inGaps, ...overtaken].find((found) => showsHandler(found) && showsOvertaker(found)) ??
    inGaps.find((found) => showsHandler(found) || showsOvertaker(found))
  );
}

function describePreemption({ node, source, duration, gap, message }: NodePreemption): readonly Claim[] {
  const messages = message === null ? [] : [message];
  const preempted: Claim = {
    kind: "handler-overtaken",
    node,
    line: formatLine(source),
    time: duration,
    messages,
  };
  if (gap === null) return [preempted];
  const lines = { unlockLine: formatLine(gap.unlock), lockLine: formatLine(gap.lock) };
  return [preempted, { kind: "locked-in-between", mutex: formatExpression(gap.mutex), ...lines, messages }];
}

function insertStep(steps: readonly StoryStep[], preemption: NodePreemption): readonly StoryStep[] {
  if (steps.length >= MAX_STEPS) return steps;
  const { node, start, source, duration } = preemption;
  const step = goroutineStep(
    node,
    start,
    phrase("step-handler-preempted", { line: formatLine(source), time: duration }),
  );
  // The hooks round times down, and the step must follow a request of the same instant.
  const index = steps.findLastIndex(({ at }) => Math.floor(at) <= step.at) + 1;
  return steps.toSpliced(index, 0, { ...step, sentence: render(step.phrase) });
}
