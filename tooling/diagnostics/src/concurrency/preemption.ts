/**
 * Adds to an anomaly the preemption that interleaved its requests.
 *
 * A check-then-act holds a lock for every access, so it is no data race, and only a wrong answer reveals it.
 * Handlers are preempted all the time, so that alone says nothing. A preemption is shown if the story is about
 * both the preempted handler and one that overtook it. One that fell between two critical sections is shown if
 * the story is about either, even if the goroutine was no handler.
 */

import { perRun, type Run, typeOf } from "@gossip-glomers/checkers";
import type { Nanoseconds, Preemption, SendEvent } from "@gossip-glomers/history";
import type { Finding } from "../finding.ts";
import { MAX_STEPS } from "../steps/arrange.ts";
import type { StepRole, Story, StoryStep } from "../story.ts";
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

/** A preemption, and its part in a story. */
interface Interleaving {
  readonly preemption: NodePreemption;
  readonly isHandlerShown: boolean;
  readonly isOvertakerShown: boolean;
  /** A message of the story that overtook the goroutine, and may have changed the node's state. */
  readonly update: SendEvent | undefined;
}

/** A handler of these requests may take the lock, but it leaves valid what another goroutine has read. */
const READ_TYPES: ReadonlySet<string> = new Set(["read", "poll", "list_committed_offsets"]);

const FAULT_ROLES: ReadonlySet<StepRole> = new Set<StepRole>(["lost", "killed", "restarted", "cut"]);

export const findPreemptions: (run: Run) => readonly NodePreemption[] = perRun((run) =>
  run.events.flatMap((event) => {
    if (event.kind !== "preempt") return [];
    const { node, at, preemption } = event;
    const start = at - preemption.age;
    return [{ ...preemption, node, start, end: start + preemption.duration }];
  }),
);

export function addPreemption(run: Run, finding: Finding): Finding {
  const interleaving = finding.severity === "error" ? findInterleaving(run, finding) : undefined;
  if (interleaving === undefined) return finding;

  const { story } = finding;
  const { preemption } = interleaving;
  const { source, gap } = preemption;
  const claims = describeInterleaving(interleaving);
  const sentences = claims.map(claimToPhrase);
  const lines = quoteLines(gap === null ? [source] : [gap.unlock, gap.lock]);

  const isSuspect = isRivalCause(interleaving, story);
  const withoutDoubtfulAdvice = (phrases: readonly Phrase[]) =>
    isSuspect ? phrases.filter(({ id }) => !id.startsWith("advice-")) : phrases;
  const advice = isSuspect ? [phrase("advice-one-critical-section")] : [];
  const steps = isSuspect ? story.steps.map(({ isGuilty: _, ...step }) => step) : story.steps;

  // The reason is all that a sweep prints for each seed. Sentences for which it has no room become quotes.
  const reason = withoutDoubtfulAdvice(story.phrases.because);
  const extended = fitWordLimit(reason, sentences.slice(0, 1));
  const because = extended.length > reason.length ? extended : reason;
  const added = [...sentences.filter((sentence) => !because.includes(sentence)), ...advice, ...lines];
  const summary = withoutDoubtfulAdvice(finding.phrases.summary);
  const details = [...sentences, ...advice, ...lines];
  return {
    ...finding,
    summary: render(summary),
    story: {
      ...story,
      because: render(because),
      steps: insertStep(steps, preemption),
      quotes: [...added.map((line) => render(line)), ...(story.quotes ?? [])],
      phrases: { ...story.phrases, because, quotes: [...added, ...story.phrases.quotes] },
    },
    claims: () => [...(finding.claims?.() ?? []), ...claims],
    details: [...details.map((line) => render(line)), ...finding.details],
    phrases: { summary, details: [...details, ...finding.phrases.details] },
  };
}

function findInterleaving(run: Run, { story }: Finding): Interleaving | undefined {
  const shown = new Set<number>();
  for (const { message, operation } of story.steps) {
    if (message !== undefined) shown.add(message);
    // A story may show only the reply of an operation.
    const request = operation === undefined ? undefined : run.operationEvents.get(operation)?.request;
    if (request !== undefined) shown.add(request);
  }
  const overtaken = findPreemptions(run)
    .filter(({ overtakenBy }) => overtakenBy.length > 0)
    .map((preemption): Interleaving => {
      const { message, overtakenBy } = preemption;
      const overtakers = overtakenBy.flatMap((id) => (shown.has(id) ? (run.messages.get(id) ?? []) : []));
      return {
        preemption,
        isHandlerShown: message !== null && shown.has(message),
        isOvertakerShown: overtakers.length > 0,
        update: overtakers.find((overtaker) => !READ_TYPES.has(typeOf(overtaker))),
      };
    });
  const inGaps = overtaken.filter(({ preemption }) => preemption.gap !== null);
  const handlerPreemptions = inGaps.filter(({ preemption }) => preemption.message !== null);
  return (
    [...inGaps, ...overtaken].find((found) => found.isHandlerShown && found.isOvertakerShown) ??
    inGaps.find((found) => found.update !== undefined && isForwardGap(found.preemption)) ??
    handlerPreemptions.find((found) => found.isHandlerShown || found.isOvertakerShown) ??
    inGaps.find((found) => found.update !== undefined)
  );
}

/** A gap that leads back to an earlier line usually lies between two iterations of a loop, and is harmless. */
function isForwardGap({ gap }: Preemption): boolean {
  return gap !== null && gap.unlock.file === gap.lock.file && gap.unlock.line < gap.lock.line;
}

/**
 * Whether a check-then-act explains the anomaly as well as the story does, whose advice is inferred from
 * messages alone. It does not if the story blames another node, the network or a kill.
 */
function isRivalCause({ preemption, update }: Interleaving, { steps }: Story): boolean {
  if (update === undefined || !isForwardGap(preemption)) return false;
  const guilty = steps.find(({ isGuilty }) => isGuilty);
  if (guilty === undefined) return true;
  const isAtNode = guilty.node === preemption.node || guilty.to === preemption.node;
  return isAtNode && !FAULT_ROLES.has(guilty.role);
}

function describeInterleaving({ preemption, update }: Interleaving): readonly Claim[] {
  const { node, source, duration, gap, message } = preemption;
  const cited = message ?? update?.id;
  const messages = cited === undefined ? [] : [cited];
  const pause = { node, line: formatLine(source), time: duration, messages };
  const preempted: Claim =
    message === null && update !== undefined
      ? { kind: "goroutine-overtaken", ...pause, type: typeOf(update) }
      : { kind: "handler-overtaken", ...pause };
  if (gap === null) return [preempted];
  const lines = { unlockLine: formatLine(gap.unlock), lockLine: formatLine(gap.lock) };
  return [preempted, { kind: "locked-in-between", mutex: formatExpression(gap.mutex), ...lines, messages }];
}

function insertStep(steps: readonly StoryStep[], preemption: NodePreemption): readonly StoryStep[] {
  if (steps.length >= MAX_STEPS) return steps;
  const { node, start, source, duration, message } = preemption;
  const id = message === null ? "step-goroutine-preempted" : "step-handler-preempted";
  const step = goroutineStep(node, start, phrase(id, { line: formatLine(source), time: duration }));
  // The hooks round times down, and the step must follow a request of the same instant.
  const index = steps.findLastIndex(({ at }) => Math.floor(at) <= step.at) + 1;
  return steps.toSpliced(index, 0, { ...step, sentence: render(step.phrase) });
}
