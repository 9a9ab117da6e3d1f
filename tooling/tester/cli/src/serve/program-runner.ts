/** Runs a program on disk for the playground page of `glomers play --bin` or `--module`. */
import { join } from "node:path";
import {
  buildRepeatCommand,
  OptionError,
  parseTestArguments,
  type Subject,
  splitShellWords,
  type TestOptions,
} from "@gossip-glomers/engine";
import { printTrace } from "@gossip-glomers/engine/stored";
import { InputWatcher } from "@gossip-glomers/programs/inputs/input-watcher";
import { findInputScope } from "@gossip-glomers/programs/inputs/scope";
import { createProgram, type Program } from "@gossip-glomers/programs/program";
import type { ResolvedSubject } from "@gossip-glomers/programs/resolved-subject";
import { buildPageData } from "@gossip-glomers/report";
import { createStoppedRun, evaluateLimits, type RunResponse } from "@gossip-glomers/report/play";
import { getCliName } from "@gossip-glomers/runner/cli-name";
import { runTest } from "@gossip-glomers/runner/explain/run-and-explain";
import { createBuiltInTest } from "@gossip-glomers/runner/run/test";
import { notifyOnStderr } from "../program/surroundings.ts";

export interface RunRequest {
  /** The options of `glomers test` as one line, without `--bin` or `--module`. */
  readonly options: string;
  readonly seed: number;
  /** The id of the challenge whose limits apply, if any. */
  readonly challengeId: string | null;
}

/** Runs one test at a time, because its processes need the whole machine. */
export class ProgramRunner {
  readonly subject: Subject;
  readonly #directory: string;
  readonly #watcher: InputWatcher;
  readonly #shutdown: AbortSignal;
  #queue: Promise<unknown> = Promise.resolve();
  /** The last program that loaded successfully. It is reused until its files change. */
  #loaded: { readonly snapshot: string; readonly program: Program } | null = null;

  private constructor(subject: Subject, directory: string, watcher: InputWatcher, shutdown: AbortSignal) {
    this.subject = subject;
    this.#directory = directory;
    this.#watcher = watcher;
    this.#shutdown = shutdown;
  }

  /**
   * @param shutdown - aborts the current run and all watching
   * @throws {OptionError} if the program does not exist
   */
  static async create(subject: Subject, directory: string, shutdown: AbortSignal): Promise<ProgramRunner> {
    const scope = await findInputScope(subject, join(directory, "store"), directory);
    return new ProgramRunner(subject, directory, new InputWatcher([scope]), shutdown);
  }

  /**
   * Starts a run once the earlier ones have ended. Those are not cancelled, because other tabs may be waiting
   * for them.
   *
   * @returns the same reply as the playground's worker, but without links to source lines; or null if the run
   * was cancelled
   */
  run(request: RunRequest, cancellation: AbortSignal): Promise<RunResponse | null> {
    const response = this.#queue.then(() => this.#execute(request, cancellation));
    this.#queue = Promise.allSettled([response]).then(() => {});
    return response;
  }

  async #execute(request: RunRequest, cancellation: AbortSignal): Promise<RunResponse | null> {
    if (cancellation.aborted) return null;
    const { seed } = request;
    const { kind, file, args } = this.subject;
    const testArguments = [...splitShellWords(request.options), `--${kind}`, file];
    let options: TestOptions;
    try {
      options = parseTestArguments(testArguments, args);
      if (options.subject.build !== undefined)
        throw new OptionError("--build works only on the command line");
      if (options.subject.env !== undefined) throw new OptionError("--env works only on the command line");
    } catch (error) {
      if (!(error instanceof OptionError)) throw error;
      return createStoppedRun("These options cannot be run.", error.message);
    }
    let subject: ResolvedSubject;
    try {
      subject = await this.#loadProgram();
    } catch (error) {
      if (!(error instanceof OptionError)) throw error;
      return createStoppedRun("The program cannot be run.", error.message);
    }
    const { outcome } = await runTest(createBuiltInTest(subject, options, seed), {
      signal: AbortSignal.any([cancellation, this.#shutdown]),
      again: buildRepeatCommand(["test", ...testArguments], args, seed, getCliName()),
    });
    if (cancellation.aborted) return null;
    if (outcome.kind === "crashed") {
      const [headline = "", ...details] = outcome.reason.split("\n");
      return createStoppedRun(headline, details.join(" "));
    }
    const { judged } = outcome;
    return {
      kind: "finished",
      data: buildPageData({ ...judged, partId: request.challengeId }),
      trace: printTrace(judged),
      stepLines: {},
      // Skip limits that are relative to a reference node, because only the page has that node's code.
      limits: await evaluateLimits(request, judged),
      error: null,
      blame: null,
    };
  }

  async #loadProgram(): Promise<ResolvedSubject> {
    const snapshot = JSON.stringify(this.#watcher.read());
    if (this.#loaded?.snapshot === snapshot) return this.#loaded.program.load();
    const program = createProgram(this.subject, { directory: this.#directory, notify: notifyOnStderr });
    const subject = await program.load();
    this.#loaded = { snapshot, program };
    return subject;
  }

  /** Yields 1 immediately, and the next number after each change to the program's files. */
  async *watchVersions(signal: AbortSignal): AsyncGenerator<number> {
    const stop = AbortSignal.any([signal, this.#shutdown]);
    for (let version = 1; !stop.aborted; version++) {
      const start = this.#watcher.read();
      yield version;
      await this.#watcher.waitUntil(({ code, data }) => code !== start.code || data !== start.data, stop);
    }
  }
}
