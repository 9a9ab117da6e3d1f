const INTERVAL_MS = 2000;

/**
 * Returns a function to call before compiling each file of a dependency. It reads the clock, because a timer
 * could not fire while the compiler occupies the thread.
 */
export function createCompileProgress(
  show: (text: string) => void,
  now: () => number = () => performance.now(),
): () => void {
  let fileCount = 0;
  let dueAtMs = now() + INTERVAL_MS;
  return () => {
    fileCount += 1;
    if (now() < dueAtMs) return;
    dueAtMs = now() + INTERVAL_MS;
    show(`still compiling packages, at file ${fileCount}; later commands reuse the result`);
  };
}
