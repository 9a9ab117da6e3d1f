/**
 * Group commit: runs at most one `flush` at a time. Calls that arrive during a flush form the next batch.
 * Each call settles with its batch, and a failed batch does not block later ones.
 */
export function batched<Item>(
  flush: (batch: readonly Item[]) => Promise<void>,
): (item: Item) => Promise<void> {
  let queue: Item[] = [];
  /** Resolves when the running flush, if any, has ended. It never rejects. */
  let idle = Promise.resolve();
  /** Settles once the items now in `queue` have been flushed. */
  let nextFlush: Promise<void> | undefined;

  function flushQueue(): Promise<void> {
    const batch = queue;
    queue = [];
    nextFlush = undefined;
    const flushed = flush(batch);
    idle = flushed.catch(() => {});
    return flushed;
  }

  return (item) => {
    queue.push(item);
    nextFlush ??= idle.then(flushQueue);
    return nextFlush;
  };
}
