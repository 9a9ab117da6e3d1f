/**
 * Starts a run beside the ones before it. In real time, nodes mostly sleep, so several clusters fit on most machines.
 *
 * The earlier runs go first: this one starts only once there is room, and is judged only after them, because
 * a checker blocks the thread that delivers their messages.
 */
import type { RunControls } from "../../run/run-test.ts";

export type BackgroundControls = Required<Pick<RunControls, "signal" | "beforeJudging">>;

export interface BackgroundRun<Run> {
  /** Lets the run finish. Returns null if it has not started, which it then never will. */
  claim(): Promise<Run | null>;
  /** Resolves when its nodes have stopped. */
  cancel(): Promise<void>;
}

/** @param hasRoom - is asked again and again, so it must take some time to answer */
export function runBeside<Run>(
  start: (controls: BackgroundControls) => Promise<Run>,
  hasRoom: () => Promise<boolean>,
): BackgroundRun<Run> {
  const cancellation = new AbortController();
  let isDecided = false;
  let release = (): void => {};
  const released = new Promise<void>((resolve) => {
    release = resolve;
  });
  let running: Promise<Run> | null = null;

  async function beforeJudging() {
    await released;
    cancellation.signal.throwIfAborted();
    return {};
  }

  async function startOnceThereIsRoom(): Promise<void> {
    let isRoomy = false;
    while (!isRoomy && !isDecided) isRoomy = await hasRoom();
    if (isDecided) return;
    running = start({ signal: cancellation.signal, beforeJudging });
    // An error is for whoever claims the run.
    await Promise.allSettled([running]);
  }

  async function claim(): Promise<Run | null> {
    isDecided = true;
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
