/**
 * Calls `task` for each item, in order, with at most `concurrency` calls in progress. Once `shouldStop`
 * returns true, no more calls start, and those in progress are awaited.
 *
 * If a call rejects, the result rejects immediately, but the other workers go on taking items until
 * `shouldStop` returns true.
 */
export async function forEachConcurrently<Item>(
  items: readonly Item[],
  concurrency: number,
  shouldStop: () => boolean,
  task: (item: Item) => Promise<void>,
): Promise<void> {
  // The workers share one iterator, so each item is taken once.
  const queue = items.values();
  const runWorker = async (): Promise<void> => {
    for (const item of queue) {
      if (shouldStop()) return;
      await task(item);
    }
  };
  await Promise.all(Array.from({ length: concurrency }, runWorker));
}

/**
 * Like `forEachConcurrently`, but passes the results to `consume` in item order, until `shouldStop` returns
 * true. `consume` therefore sees the same results at any `concurrency`.
 *
 * @param task - gets a signal that aborts once its result is no longer needed
 */
export async function mapConcurrentlyInOrder<Item, Result>(
  items: readonly Item[],
  concurrency: number,
  shouldStop: () => boolean,
  task: (item: Item, signal: AbortSignal) => Promise<Result>,
  consume: (result: Result) => void,
): Promise<void> {
  const controllers = new Set<AbortController>();
  /** The results that are waiting for an earlier item, by index. */
  const finished = new Map<number, { readonly result: Result }>();
  let nextIndex = 0;
  let hasFailed = false;
  const isOver = (): boolean => hasFailed || shouldStop();

  function consumeFinished(): void {
    for (;;) {
      const next = finished.get(nextIndex);
      if (next === undefined || isOver()) return;
      finished.delete(nextIndex);
      nextIndex += 1;
      consume(next.result);
    }
  }

  await forEachConcurrently([...items.entries()], concurrency, isOver, async ([index, item]) => {
    const controller = new AbortController();
    controllers.add(controller);
    try {
      finished.set(index, { result: await task(item, controller.signal) });
      consumeFinished();
    } catch (error) {
      hasFailed = true;
      throw error;
    } finally {
      controllers.delete(controller);
      if (isOver()) {
        for (const other of controllers) other.abort("no longer needed");
      }
    }
  });
}
