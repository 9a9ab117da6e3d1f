/** Checks whether a finding blames an injected fault, and removes its diagnosis if a rerun disproves that. */
import { findFate, listOutages, type Run } from "@gossip-glomers/trace";
import { isAdvice, type Phrase } from "../wording/phrase.ts";
import { render } from "../wording/render.ts";
import type { Finding } from "./finding.ts";
import type { Story, StoryStep } from "./story.ts";

/** Whether the story blames the network or the nemesis, rather than a node's code. */
export function blamesFault(run: Run, { steps }: Story): boolean {
  // Also blame the network if a node stopped retrying after a message was lost, because the failure depends
  // on that loss.
  const followsLoss =
    steps.some(({ precedesSilence }) => precedesSilence) && steps.some(({ role }) => role === "lost");
  return followsLoss || steps.some((step) => step.isRootCause === true && showsFault(run, step));
}

/** Whether a story shows a dropped message or an injected fault, even if only as context. */
export function involvesFault(run: Run, { steps }: Story): boolean {
  return steps.some((step) => showsFault(run, step));
}

function showsFault(run: Run, { message, operation }: StoryStep): boolean {
  if (message !== undefined) return findFate(run, { id: message }).kind === "dropped";
  return (
    operation !== undefined && listOutages(run).some(({ startedBy }) => operation === startedBy?.operation)
  );
}

/** Removes a finding's advice and its root-cause markers. Keeps the facts. */
export function withdrawDiagnosis(finding: Finding): Finding {
  const { story } = finding;
  const summary = removeAdvice(finding.phrases.summary);
  const because = removeAdvice(story.phrases.because);
  return {
    ...finding,
    summary: render(summary),
    phrases: { ...finding.phrases, summary },
    story: {
      ...story,
      because: render(because),
      steps: story.steps.map(({ isRootCause: _, precedesSilence: __, ...step }) => step),
      phrases: { ...story.phrases, because },
    },
  };
}

function removeAdvice(phrases: readonly Phrase[]): readonly Phrase[] {
  return phrases.filter((phrase) => !isAdvice(phrase));
}
