/**
 * The program under test. It goes through these steps:
 *
 * 1. **Find.** `find/choose-program.ts` picks a `ChosenProgram`: plain data, for which none of its code has run.
 * 2. **Build.** `resolve-program.ts` runs its build command, and hashes its inputs (`inputs/`).
 * 3. **Load.** `Program.load` locates the executable, or compiles the guest for the worker threads.
 * 4. **Run.** `run/run-test.ts` takes what was loaded, and makes any number of runs.
 *
 * A command that is given its program, and runs no build command, begins at the third step with `createProgram`.
 */
import type { Subject } from "@gossip-glomers/engine";
import type { Context } from "../cli/context.ts";
import { resolveSubject, resolveSubjectPath } from "./resolve-subject.ts";
import type { ResolvedSubject, TestSubject } from "./resolved-subject.ts";
import type { BuildControls } from "./run-build.ts";
import { detectRuntime } from "./runtimes/detect.ts";

/** A program that can be loaded for real or virtual time. Both methods cache their result. */
export interface Program<Loaded extends TestSubject = ResolvedSubject> {
  readonly subject: Subject;
  /**
   * Loads the program for real time (`--bin`) or virtual time (`--module`).
   *
   * @param controls - lets the caller show build progress and cancel the build
   * @throws {OptionError} if the program does not compile, or cannot be started
   */
  load(controls?: BuildControls): Promise<Loaded>;
  /**
   * Loads the same program for real time.
   *
   * @throws {OptionError} if it does not compile for this machine, or has no interpreter
   */
  loadProcess(): Promise<LoadedProcess>;
}

export interface LoadedProcess {
  /**
   * The options that run this program with `--bin`. The `build` command is not run again, but appears in the
   * rerun command that we print.
   */
  readonly subject: Subject;
  readonly resolved: ResolvedSubject;
}

type Surroundings = Pick<Context, "directory" | "watch"> & Partial<Pick<Context, "output" | "interruption">>;

/** @param subject - the code to load. This function does not run the subject's build command. */
export function createProgram(
  subject: Subject,
  { directory, watch, output, interruption }: Surroundings,
): Program {
  let loading: Promise<ResolvedSubject> | undefined;
  let loadingProcess: Promise<LoadedProcess> | undefined;

  /** Prints through `output`, which first erases its status line. */
  function printNote(text: string): void {
    output?.printError(`note: ${text}`);
  }

  function load(controls: BuildControls = { directory, env: process.env }): Promise<ResolvedSubject> {
    const showProgress = output?.interactive ? printNote : undefined;
    const signal = controls.signal ?? interruption?.signal;
    loading ??= resolveSubject(subject, directory, watch, {
      ...controls,
      showProgress,
      ...(signal && { signal }),
    });
    return loading;
  }

  async function buildProcess(): Promise<LoadedProcess> {
    if (subject.kind === "bin") return { subject, resolved: await load() };
    const path = await resolveSubjectPath(subject, directory);
    const runtime = await detectRuntime(path);
    const asProcess = await runtime.buildProcess({ subject, path, signal: interruption?.signal }, directory);
    return { subject: asProcess, resolved: await resolveSubject(asProcess, directory) };
  }

  function loadProcess(): Promise<LoadedProcess> {
    loadingProcess ??= buildProcess();
    return loadingProcess;
  }

  return { subject, load, loadProcess };
}
