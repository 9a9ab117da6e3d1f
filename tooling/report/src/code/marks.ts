/**
 * Decides which lines of code a report marks. Readers take a mark for the bug, so a line gets one only if something went
 * wrong on it. The line that sent a wrong reply is usually correct, and so is a condition that rejected a value.
 */
import type { Phrase, Story, StoryStep } from "@gossip-glomers/diagnostics";

const OVERWRITES: readonly Phrase["id"][] = [
  "overwrote-value",
  "overwrote-newer-value",
  "overwrote-with-relayed-value",
  "write-undid-cas",
  "writes-reordered",
];

/**
 * Returns the root cause if its line deserves a mark: it threw, raced or blocked, it overwrote a value in a service, or
 * it sent a message that was lost and never resent.
 */
export function findFaultyStep({ steps, phrases }: Story): StoryStep | undefined {
  const cause = steps.find(({ isGuilty }) => isGuilty);
  if (cause === undefined || cause.visit !== undefined) return cause;
  const isFaulty = phrases.because.some((phrase) =>
    phrase.id === "write-lost"
      ? cause.role === "lost" && phrase.params.isFinal && phrase.params.attemptCount === 1
      : OVERWRITES.includes(phrase.id),
  );
  return isFaulty ? cause : undefined;
}
