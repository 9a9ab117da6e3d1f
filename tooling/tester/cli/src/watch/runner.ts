/**
 * Manages the runner, the child process that executes watch rounds.
 *
 * We reuse a runner when possible, to keep its worker thread and V8's optimized code. Otherwise we replace it
 * immediately, so that the new one is ready by the time the user saves.
 */
import { type ChildProcess, fork } from "node:child_process";
import { once } from "node:events";
import { requestTask } from "../process/parent-side.ts";
import { WATCH_CHILD_FLAG } from "../process/protocol.ts";
import type { Context } from "../terminal/context.ts";
import { exitCode } from "../terminal/exit-code.ts";
import { forwardInterruption } from "../terminal/interruption.ts";
import type { RoundEnd, RoundTask, RunnerNote } from "./serve-rounds.ts";

export interface RoundResult extends Pick<RoundEnd, "code" | "reportedPartId"> {
  /** The folders of the runs that the round has stored. */
  readonly folders: readonly string[];
}

interface RunnerOptions extends Pick<Context, "entryPoint" | "interruption" | "directory">, RoundTask {
  readonly args: readonly string[];
  /** False if each round needs a new process. */
  readonly mayReuse: boolean;
}

export class Runner {
  readonly #options: RunnerOptions;
  #child: ChildProcess;
  #isCancelled = false;
  /** Resolves once no runner is starting or exiting. */
  #settled: Promise<unknown> = Promise.resolve();

  constructor(options: RunnerOptions) {
    this.#options = options;
    this.#child = this.#start();
  }

  async runRound(): Promise<RoundResult> {
    if (!this.#child.connected) this.#child = this.#start();
    this.#isCancelled = false;
    const folders: string[] = [];
    const { code, reportedPartId, wasInterrupted, isReusable } = await requestRound(
      this.#child,
      { hasKeys: this.#options.hasKeys },
      folders,
    );
    // If the round ended before the cancel signal arrived, replace the runner. Otherwise the signal would
    // cancel the next round.
    const hasPendingSignal = this.#isCancelled && !wasInterrupted;
    if (!isReusable || hasPendingSignal || !this.#options.mayReuse) {
      this.end();
      if (this.#options.interruption.cause === null) this.#child = this.#start();
    }
    return { code, reportedPartId, folders };
  }

  /** Makes the round in progress end early. */
  cancelRound(): void {
    this.#isCancelled = true;
    forwardInterruption(this.#child, this.#options.interruption.cause);
  }

  /** Makes the runner exit. Call this only between rounds. */
  end(): void {
    if (!this.#child.connected) return;
    this.#child.disconnect();
    this.#trackUntil(this.#child, ["exit"]);
  }

  /**
   * Waits until no runner is starting or exiting. Call this before putting the terminal in raw mode. Node
   * saves the terminal's mode at startup, and restores it on exit. So a starting runner would save raw mode
   * and restore it later, and an exiting runner would turn raw mode off.
   */
  async waitUntilSettled(): Promise<void> {
    await this.#settled;
  }

  #start(): ChildProcess {
    const { entryPoint, args, directory } = this.#options;
    const child = fork(entryPoint, [WATCH_CHILD_FLAG, ...args], { execArgv: [], cwd: directory });
    this.#trackUntil(child, ["message", "exit"]);
    return child;
  }

  /** Makes `waitUntilSettled` wait until the child emits one of these events, or fails to start. */
  #trackUntil(child: ChildProcess, events: readonly string[]): void {
    if (child.exitCode !== null || child.signalCode !== null) return;
    const first = Promise.race(events.map((name) => once(child, name))).catch(() => {});
    this.#settled = Promise.all([this.#settled, first]);
  }
}

/** @param folders - receives each run's folder, even if the runner dies during the round */
async function requestRound(child: ChildProcess, task: RoundTask, folders: string[]): Promise<RoundEnd> {
  const end = await requestTask<RoundTask, RunnerNote, RoundEnd>(child, task, (note) => {
    if (note.kind === "stored") folders.push(note.folder);
  });
  if (end.kind === "finished") return end.result;
  return {
    code: end.code ?? exitCode.crashed,
    reportedPartId: null,
    wasInterrupted: true,
    isReusable: false,
  };
}
