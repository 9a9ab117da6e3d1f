/**
 * A watch's handle on its runner, the child process that makes its rounds.
 *
 * A runner is kept for as long as it can be, with its worker thread and the code that V8 has optimized. One that
 * cannot make another round is replaced at once, so that the next has started by the time the user saves.
 */
import { type ChildProcess, fork } from "node:child_process";
import { once } from "node:events";
import type { Context } from "../cli/context.ts";
import { exitCode } from "../cli/exit-code.ts";
import { forwardInterruption } from "../cli/interruption.ts";
import { requestTask } from "../process/parent-side.ts";
import { RUNNER_FLAG } from "../process/protocol.ts";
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
    // A signal that came too late for this round would hit the next one.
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

  /** Call this between rounds. */
  end(): void {
    if (!this.#child.connected) return;
    this.#child.disconnect();
    this.#expect(this.#child, ["exit"]);
  }

  /**
   * Call this before the terminal enters raw mode. Node notes the terminal's mode when it starts, and restores that mode
   * when it exits. So a runner that is starting would later restore raw mode, and one that is exiting would end it.
   */
  async waitUntilSettled(): Promise<void> {
    await this.#settled;
  }

  #start(): ChildProcess {
    const { entryPoint, args, directory } = this.#options;
    const child = fork(entryPoint, [RUNNER_FLAG, ...args], { execArgv: [], cwd: directory });
    this.#expect(child, ["message", "exit"]);
    return child;
  }

  /** The runners have not settled until the child has emitted one of these events, or has failed to start. */
  #expect(child: ChildProcess, events: readonly string[]): void {
    if (child.exitCode !== null || child.signalCode !== null) return;
    const first = Promise.race(events.map((name) => once(child, name))).catch(() => {});
    this.#settled = Promise.all([this.#settled, first]);
  }
}

/** @param folders - receives the folder of each run, also if the runner dies before the round's end */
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
