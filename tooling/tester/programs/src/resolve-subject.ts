/**
 * Resolves the subject, which is the code under test: `--bin` to an executable, and `--module` to a worker pool.
 *
 * Commands do this before they create a store or start a node, so that a wrong path is reported as a bad
 * argument (254), and not as a crash of the test.
 */

import { statSync } from "node:fs";
import { resolve } from "node:path";
import { InvalidValue, OptionError, type Subject } from "@gossip-glomers/engine";
import { listNamedFiles } from "@gossip-glomers/host/build/command-line";
import { expandSettings } from "@gossip-glomers/host/build/expand-references";
import { createModuleError } from "@gossip-glomers/host/build/invalid-option";
import type { BuildControls } from "@gossip-glomers/host/build/run-build";
import { locateBundledScript } from "@gossip-glomers/host/bundled-script";
import type { ResolvedModule, Runtime } from "@gossip-glomers/host/runtime";
import { readWorkerLimits } from "@gossip-glomers/host/worker/limits";
import { SimulationWorker, type WorkerOptions } from "@gossip-glomers/host/worker/simulation-worker";
import { type PoolOptions, WorkerPool } from "@gossip-glomers/host/worker/worker-pool";
import { detectLanguage, detectRuntime } from "./detect-language.ts";
import { resolveExecutable } from "./resolve-executable.ts";
import type { ResolvedSubject } from "./resolved-subject.ts";
import { restoreLibrary } from "./restore-library.ts";
import { createSelfTestRunner } from "./self-test.ts";

/** Keeps a worker from one round of watch mode to the next. */
export interface WorkerKeeper {
  /** Set once Node has cached the user's modules, after which this process would run stale code. */
  hasStaleModules: boolean;
  getWorker(options: WorkerOptions): SimulationWorker;
  lendWorker(pool: WorkerPool): void;
}

/**
 * Receives a message for the user. `progress` says that a slow build is still running. A command prints a
 * `one-time note` once, however many of its parts send it.
 */
export type Notify = (kind: "note" | "one-time note" | "warning" | "progress", text: string) => void;

interface ResolveOptions {
  readonly notify?: Notify;
  readonly watch?: WorkerKeeper | undefined;
  readonly controls?: BuildControls;
  /** For a process that loads many modules, such as a test file. */
  readonly poolOptions?: Pick<PoolOptions, "sharesWorkers" | "createService" | "copier">;
}

/**
 * Finds the executable, or builds the module and loads it into a worker.
 *
 * @throws {OptionError} with a remedy, if the subject cannot be run
 */
export async function resolveSubject(
  given: Subject,
  directory: string,
  {
    notify = () => {},
    watch,
    controls = { directory, env: process.env },
    poolOptions = {},
  }: ResolveOptions = {},
): Promise<ResolvedSubject> {
  const subject = expandSettings(given);
  const { kind, file, env = {} } = subject;
  restoreLibrary(resolve(directory, file));
  if (kind === "bin") return { kind, ...(await resolveExecutable(given, directory)) };
  const path = await resolveModule(file, directory);
  const workerOptions = getWorkerOptions(directory);
  // If the language allows it, watch mode reuses one worker, and keeps that worker even if loading fails.
  const keepsWorker = watch !== undefined && detectLanguage(path).keepsWorker;
  if (watch !== undefined && !keepsWorker) watch.hasStaleModules = true;
  const runSelfTest = createSelfTestRunner(workerOptions);
  const note = (text: string): void => notify("note", text);
  const warn = (text: string): void => notify("warning", text);
  const showProgress = (text: string): void => notify("progress", text);
  const options = { directory, env, controls, notify: note, showProgress, runSelfTest };

  function startWorker(runtime: Runtime): SimulationWorker | undefined {
    // A pool that shares workers picks its own.
    if (poolOptions.sharesWorkers === true) return undefined;
    const idle = keepsWorker ? watch.getWorker(workerOptions) : runtime.takeIdleWorker?.(workerOptions, env);
    return idle ?? new SimulationWorker(workerOptions);
  }

  async function load(runtime: Runtime, started?: SimulationWorker): Promise<ResolvedModule> {
    // Start the worker before the build, so that the two overlap. Starting a worker takes about as long as a
    // JavaScript build or a cached Go build.
    let worker: SimulationWorker | undefined = started ?? startWorker(runtime);
    function releaseWorker(): SimulationWorker | undefined {
      const released = worker;
      worker = undefined;
      return released;
    }
    // Another runtime can take over the worker, unless a program may already have changed its globals.
    const loadAs = (other: Runtime) => load(other, worker?.program === null ? releaseWorker() : undefined);
    try {
      const located = { subject, path, signal: controls.signal };
      const program = await runtime.build(located, options);
      const loadBuilt = async (): Promise<ResolvedModule> => {
        const pool = await WorkerPool.create(
          { ...workerOptions, ...poolOptions, program: { ...program, env } },
          worker,
        );
        releaseWorker();
        watch?.lendWorker(pool);
        return { kind: "module", pool, runtime };
      };
      const loader = { located, options, workerOptions, loadBuilt, loadAs, warn };
      return await (runtime.load?.(program, loader) ?? loadBuilt());
    } finally {
      if (!keepsWorker) releaseWorker()?.end();
    }
  }

  try {
    return await load(await detectRuntime(path));
  } catch (error) {
    if (error instanceof InvalidValue) throw createModuleError(file, error, directory);
    throw error;
  }
}

export function getWorkerOptions(directory: string): WorkerOptions {
  return {
    url: locateBundledScript("simulation-worker.js"),
    directory,
    limits: readWorkerLimits(process.env),
  };
}

/**
 * Returns the absolute path of the program or module, without importing it. For a command line, returns the
 * last file that it names, or else the working directory.
 *
 * @throws {OptionError} if there is no such file
 */
export async function resolveSubjectPath({ kind, file }: Subject, directory: string): Promise<string> {
  if (kind === "module") return resolveModule(file, directory);
  const { file: path, cwd } = await resolveExecutable({ file, args: [] }, directory);
  return cwd === undefined ? path : (listNamedFiles(file, directory).at(-1) ?? directory);
}

/** Returns the absolute path of a module's entry. Returns null if it has none, for example before its build. */
export async function findModulePath(file: string, directory: string): Promise<string | null> {
  try {
    return await resolveModule(file, directory);
  } catch (error) {
    // Reading a malformed `package.json` throws a `SyntaxError`.
    if (error instanceof OptionError || error instanceof SyntaxError) return null;
    throw error;
  }
}

/** @param file - a source file, or a folder */
async function resolveModule(file: string, directory: string): Promise<string> {
  const path = resolve(directory, file);
  try {
    if (statSync(path, { throwIfNoEntry: false }) === undefined)
      throw new InvalidValue(`Must be a module that exists, and ${path} does not`);
    return (await detectLanguage(path).findEntry?.(path, directory)) ?? path;
  } catch (error) {
    throw error instanceof InvalidValue ? createModuleError(file, error, directory) : error;
  }
}
