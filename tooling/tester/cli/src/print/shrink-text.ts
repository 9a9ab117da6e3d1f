/** Describes what shrinking achieved, and how to continue if it ran out of time. */
import { countRemovable, formatRunSize, type RunSize } from "@gossip-glomers/runner/shrink/size";

export interface ShrinkProgress {
  readonly seed: number;
  readonly runCount: number;
  readonly before: RunSize;
  readonly after: RunSize;
  /** Null if the search ended by itself. `budgetSeconds` is null if it reached a limit on work. */
  readonly timeout: { readonly budgetSeconds: number | null; readonly command: string } | null;
}

export function describeProgress({ seed, runCount, before, after, timeout }: ShrinkProgress): string[] {
  const result = `in ${runCount} runs: ${formatRunSize(after)}.`;
  const lines =
    countRemovable(after) < countRemovable(before)
      ? [`Shrunk seed ${seed} ${result}`, `Before: ${formatRunSize(before)}.`]
      : [`Could not remove a node, operation or fault of seed ${seed} ${result}`];
  if (timeout !== null) {
    const { budgetSeconds, command } = timeout;
    const limit = budgetSeconds === null ? "default budget" : `time budget of ${budgetSeconds} s`;
    lines.push(`Shrinking stopped at its ${limit}. More time may find a smaller run: ${command}`);
  }
  return lines;
}
