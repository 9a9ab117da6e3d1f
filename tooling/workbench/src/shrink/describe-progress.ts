/** Describes what shrinking achieved, and how to continue if it ran out of time. */
import { formatRunSize, hasShrunk, type RunSize } from "./size.ts";

export interface ShrinkProgress {
  readonly seed: number;
  readonly runCount: number;
  readonly before: RunSize;
  readonly after: RunSize;
  /** Null if the search ended by itself. */
  readonly timeout: { readonly budgetSeconds: number; readonly command: string } | null;
}

export function describeProgress({ seed, runCount, before, after, timeout }: ShrinkProgress): string[] {
  const result = `in ${runCount} runs: ${formatRunSize(after)}.`;
  const lines = hasShrunk(before, after)
    ? [`Shrunk seed ${seed} ${result}`, `Before: ${formatRunSize(before)}.`]
    : [`Could not remove a node, operation or fault of seed ${seed} ${result}`];
  if (timeout !== null) {
    const { budgetSeconds, command } = timeout;
    lines.push(
      `Shrinking stopped at its time budget of ${budgetSeconds} s. More time may find a smaller run: ${command}`,
    );
  }
  return lines;
}
