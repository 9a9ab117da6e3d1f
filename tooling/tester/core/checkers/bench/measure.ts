/** Helpers that all benchmarks share. */

/** Returns 1,000, 10,000, … up to `maxSize`. */
export function sizesUpTo(maxSize: number): readonly number[] {
  const sizes: number[] = [];
  for (let size = 1_000; size <= maxSize; size *= 10) sizes.push(size);
  return sizes;
}

/**
 * Prints the best of three rounds. It measures CPU time, which other processes affect less than wall time.
 *
 * @param size the number of items that `work` processes
 */
export function measure(name: string, size: number, work: () => unknown): void {
  let bestMs = Number.POSITIVE_INFINITY;
  let outcome: unknown;
  for (let round = 0; round < 3; round++) {
    const start = process.cpuUsage();
    outcome = work();
    const { user, system } = process.cpuUsage(start);
    bestMs = Math.min(bestMs, (user + system) / 1_000);
  }
  const rate = (size / bestMs) * 1_000;
  const residentMiB = Math.round(process.memoryUsage().rss / 2 ** 20);
  process.stdout.write(
    `${name}: ${size} in ${bestMs.toFixed(1)} ms, ${formatThousands(rate)}/s; valid: ${String(outcome)}; ${residentMiB} MiB resident\n`,
  );
}

function formatThousands(rate: number): string {
  return `${Math.round(rate / 1_000)} k`;
}
