/** Chooses the line to mark. Users take a mark for the bug, so only lines that went wrong get one. */
import type { Phrase, Story, StoryStep } from "@gossip-glomers/diagnostics";

/** Returns the root cause if its line threw, raced, blocked, overwrote a value, or sent a lost message only once. */
export function findFaultyStep({ steps, phrases }: Story): StoryStep | undefined {
  const cause = steps.find(({ isGuilty }) => isGuilty);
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
