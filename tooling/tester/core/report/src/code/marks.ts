/**
 * Decides whether a story's root-cause step proves a line of code wrong. Users assume that a marked line is
 * the bug, so a step whose line merely sent a message does not qualify.
 */
import type { Phrase, Story, StoryStep } from "@gossip-glomers/diagnostics";

/**
 * Returns the root-cause step if its line went wrong: it threw, raced, blocked, overwrote a value, or sent a
 * message that was lost and never retried.
 */
export function findFaultyStep({ steps, phrases }: Story): StoryStep | undefined {
  const cause = steps.find(({ isRootCause }) => isRootCause);
  if (cause?.visit !== undefined || cause?.phrase.id === "step-overwrites") return cause;
  return cause?.role === "lost" && phrases.because.some(provesNoRetry) ? cause : undefined;
}

export function isThrowStatement(source: string): boolean {
  return /(^\s*|[):] )(throw|raise) /.test(source);
}

function provesNoRetry(fact: Phrase): boolean {
  if (fact.id === "write-possibly-lost") return fact.params.isOnlyAttempt === true;
  return fact.id === "write-lost" && fact.params.isFinal && fact.params.attemptCount === 1;
}
