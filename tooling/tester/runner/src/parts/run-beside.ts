/**
 * Starts a run in parallel with the preceding runs. In real time, nodes mostly sleep, so several clusters fit
 * on most machines. In virtual time, each run needs a core.
 *
 * Earlier runs have priority, so this run starts only when there is spare capacity. Its checker waits for the
 * earlier runs to finish, because checking would block the thread that delivers their messages.
 */
import type { RunControls } from "../run/run-test.ts";

export interface BackgroundControls extends Required<Pick<RunControls, "signal" | "beforeJudging">> {
  /** Whether `claim` has been called, and the run is not cancelled. */
  isClaimed(): boolean;
}

export interface BackgroundRun<Run> {
  /** Lets the run finish and returns it. If the run has not started yet, cancels it and returns null. */
  claim(): Promise<Run | null>;
  /** Resolves when the run's nodes have stopped. */
  cancel(): Promise<void>;
}

/** @param hasRoom - polled in a loop, so it must not resolve immediately */
export function runBeside<Run>(
  start: (controls: BackgroundControls) => Promise<Run>,
  hasRoom: () => Promise<boolean>,
): BackgroundRun<Run> {
  const cancellation = new AbortController();
  let isClaimedOrCancelled = false;
  const { promise: released, resolve: release } = Promise.withResolvers<void>();
  let running: Promise<Run> | null = null;

  async function beforeJudging() {
    await released;
    cancellation.signal.throwIfAborted();
    return {};
  }

  async function startOnceThereIsRoom(): Promise<void> {
    let isRoomAvailable = false;
    while (!isRoomAvailable && !isClaimedOrCancelled) isRoomAvailable = await hasRoom();
    if (isClaimedOrCancelled) return;
    const { signal } = cancellation;
    running = start({ signal, beforeJudging, isClaimed: () => isClaimedOrCancelled && !signal.aborted });
    // Avoid an unhandled rejection. The caller of `claim` gets the error.
    await Promise.allSettled([running]);
  }

  async function claim(): Promise<Run | null> {
    isClaimedOrCancelled = true;
    release();
    return running;
  }

  void startOnceThereIsRoom();
  return {
    claim,
    async cancel() {
      cancellation.abort("no longer needed");
      await Promise.allSettled([claim()]);
    },
  };
}
