/**
 * Shows a small run in full: every operation, message and fault up to the failure, with repeats folded.
 *
 * Without a proven cause, any selection of steps is a guess, and may leave out the one message that matters. A small
 * run needs no selection.
 *
 * Invariant: every message between the setup and the failure is drawn or counted by exactly one step. A
 * service request and its reply share one step if the reply's wording already describes the request. The only
 * omitted messages are some client reads (see run-events.ts).
 */

import { involvesClient, type Run } from "@gossip-glomers/trace";
import type { Finding } from "../finding/finding.ts";
import { hasProvenCause } from "../finding/proven-cause.ts";
import { renderStep, type Step } from "../finding/story.ts";
import { render } from "../wording/render.ts";
import { formatTime } from "../wording/time.ts";
import { addClause, annotateArrivals } from "./annotate.ts";
import { sortSteps } from "./arrange.ts";
import { type Fold, foldRepeats } from "./fold-repeats.ts";
import { findMessagesAboutOtherKeys } from "./other-keys.ts";
import { quotedStep } from "./quoted-steps.ts";
import { describeReusedId } from "./reused-ids.ts";
import { listRunEvents } from "./run-events.ts";
import { cite } from "./steps.ts";

/**
 * The step limits. The full report's is higher, because a replicated system may go through several elections
 * before it fails.
 */
const MAX_STEPS_BY_VIEW = { screen: 24, "full-report": 64 };

export type StoryView = keyof typeof MAX_STEPS_BY_VIEW;

/** Longer traces are not expanded, because folding them would delay the report. */
const MAX_EVENTS = 20_000;

/** Returns the finding with the whole run as the steps of its story, or null if the run does not fit. */
export function expandToWholeRun(run: Run, finding: Finding, view: StoryView): Finding | null {
  return expand(run, finding, view, new Set());
}

/**
 * Like `expandToWholeRun`, for the short report of a shrunk run. Omits messages about unrelated keys
 * (other-keys.ts), and the final phase's unsuccessful retries of a read.
 */
export function expandAroundTopic(run: Run, finding: Finding): Finding | null {
  if (run.events.length > MAX_EVENTS) return null;
  const omitted = [...findMessagesAboutOtherKeys(run, finding.story), ...listRetryMessages(run, finding)];
  return expand(run, finding, "screen", new Set(omitted));
}

/**
 * Returns the ids of the final-phase messages that cannot explain a missing write:
 *
 * - If the write preceded the final phase, all messages before the story's read. The phase's first read had
 *   already missed the write, so the retries add nothing.
 * - If the write was part of the final phase, the messages before that write.
 */
function listRetryMessages(run: Run, { story }: Finding): readonly number[] {
  const { id: headline } = story.phrases.headline;
  if (headline !== "final-key-empty" && headline !== "final-write-lost") return [];
  const phaseStartId = [...run.operationEvents.values()].find(
    ({ op, request }) => op.final && request !== undefined,
  )?.request;
  // The story's last two requests are the write and the read that missed it.
  const requests = story.steps.filter(({ role }) => role === "request");
  const writeId = requests.at(-2)?.message;
  const readId = requests.at(-1)?.message;
  if (phaseStartId === undefined || readId === undefined) return [];
  const endId = writeId !== undefined && writeId >= phaseStartId ? writeId : readId;
  return [...run.messages.values()].map(({ id }) => id).filter((id) => phaseStartId <= id && id < endId);
}

function expand(run: Run, finding: Finding, view: StoryView, omitted: ReadonlySet<number>): Finding | null {
  const { story } = finding;
  const end = sortSteps(run, story.steps).at(-1);
  if (end === undefined || run.events.length > MAX_EVENTS) return null;
  const events = listRunEvents(run, end, listCitedSteps(run, finding), omitted);
  const folds = foldRepeats(events, MAX_STEPS_BY_VIEW[view]);
  if (folds === null) return null;
  const drawn = folds.map((fold) => ({ ...fold.first.draw(), fold }));
  const steps = annotateArrivals(run, sortSteps(run, drawn)).map(({ fold, ...step }) =>
    renderStep(run, appendRepeats(step, fold)),
  );
  const quotes = [
    ...story.phrases.quotes.filter(({ repeats }) => repeats !== "run"),
    ...describeReusedId(run, steps),
  ];
  const phrases = { ...story.phrases, quotes };
  return { ...finding, story: { ...story, steps, quotes: quotes.map((quote) => render(quote)), phrases } };
}

/**
 * Replaces the first finding's steps with the whole run, if that fits. A finding with a proven cause keeps
 * its own steps, which are more informative.
 */
export function preferWholeRun(run: Run, findings: readonly Finding[], view: StoryView): readonly Finding[] {
  const [first, ...others] = findings;
  return first === undefined || !isUnexplained(first)
    ? findings
    : [expandToWholeRun(run, first, view) ?? first, ...others];
}

/** Whether the finding is an error with messages in its diagram, but with no proven cause. */
export function isUnexplained(finding: Finding): boolean {
  const hasMessages = finding.story.steps.some(({ message }) => message !== undefined);
  return finding.severity === "error" && hasMessages && !hasProvenCause(finding);
}

/**
 * Returns the finding's steps that show the symptom, for reuse in the whole-run diagram. The steps keep their
 * wording and highlights. We remove `gives` and `takes`, because that diagram does not track which node holds
 * the value.
 */
function listCitedSteps(run: Run, { story, messages }: Finding): readonly Step[] {
  const steps: Step[] = [];
  for (const { sentence: _sentence, gives: _gives, takes: _takes, ...step } of story.steps) {
    const message = step.message === undefined ? undefined : run.messages.get(step.message);
    if (message === undefined || involvesClient(message)) steps.push(cite(step));
    else if (step.isWrong === true || step.isRootCause === true || messages.includes(message.id))
      steps.push(cite({ ...step, phrase: quotedStep(run, message).phrase }));
  }
  return steps;
}

function appendRepeats(step: Step, { first, repeats }: Fold): Step {
  const last = repeats.at(-1);
  if (last === undefined) return step;
  const otherClients: { client: string; count: number }[] = [];
  for (const [client, { length }] of Map.groupBy(repeats, (event) => event.client)) {
    if (client !== undefined && client !== first.client) otherClients.push({ client, count: length });
  }
  return addClause(step, "step-repeated", {
    count: repeats.length,
    until: last.at,
    isAtOnce: formatTime(last.at) === formatTime(step.at),
    hasOtherValues: repeats.some(({ content }) => content !== first.content),
    otherClients,
  });
}
