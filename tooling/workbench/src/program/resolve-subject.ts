/**
 * Resolves the subject, which is the code under test: `--bin` to an executable, and `--module` to a guest.
 *
 * Commands do this before they create a store or start a node, so that a wrong path is reported as a bad
 * argument (254), and not as a crash of the test.
 */

import { existsSync, readFileSync, statSync } from "node:fs";
import { join, resolve } from "node:path";
import { InvalidValue, OptionError, type Subject } from "@gossip-glomers/engine";
import {
  buildGuestProgram,
  findMainModule,
  GuestPool,
  type GuestProgram,
  GuestWorker,
  isGoProgram,
  isPythonProgram,
  loadPythonSelfTest,
  loadRustBuild,
  readGuestLimits,
  takeServerWorker,
  type WorkerOptions,
} from "@gossip-glomers/guests/node";
import { escapeControls } from "@gossip-glomers/report/terminal";
import { resolveProgram as checkExecutable } from "@gossip-glomers/simulator/node";
import type { WatchSession } from "../cli/watch-session.ts";
import { findCargoBinary, isRustProgram } from "./cargo/find-binary.ts";
import { buildCargoGuest } from "./cargo/run-cargo.ts";
import { findOnPath, isCommandLine, listNamedFiles, parseCommandLine } from "./command-line.ts";
import type { Executable } from "./executable.ts";
import { findBin, GENERATED_NODES } from "./find/package-manifest.ts";
import type { ResolvedSubject } from "./resolved-subject.ts";
import type { BuildControls } from "./run-build.ts";
import { RUNTIMES } from "./runtimes/detect.ts";
import { createSelfTestRunner } from "./self-test.ts";

/** The bundle has the worker beside this code. Tests run the sources, and use the bundle's worker too. */
const WORKER_URL = new URL(
  import.meta.url.endsWith(".ts") ? "../../dist/guest-worker.js" : "./guest-worker.js",
  import.meta.url,
);

/** After this long without output, a person at the terminal may think that the command hangs. */
const SLOW_BUILD_MS = 5_000;

/**
 * Finds the executable, or builds the guest and loads it into a worker.
 *
 * @throws {OptionError} with a remedy, if the subject cannot be run
 */
export async function resolveSubject(
  subject: Subject,
  directory: string,
  watch?: WatchSession,
  controls: BuildControls = { directory, env: process.env },
): Promise<ResolvedSubject> {
  const { kind, file, args, env = {} } = subject;
  if (kind === "bin") return { kind, ...(await resolveExecutable(subject, directory)) };
  const path = await resolveModule(file, directory);
  const workerOptions = getWorkerOptions(directory);
  const isGo = isGoProgram(path);
  const isRust = isRustProgram(path);
  // Only JavaScript loads modules into a thread. For the others, a watch keeps its process and its worker, also through an error.
  const keepsWorker = watch !== undefined && (isGo || isRust || isPythonProgram(path));
  if (watch !== undefined && !keepsWorker) watch.hasStaleModules = true;
  // A thread takes about as long to start as JavaScript takes to build, or `go` to tell that its cache is current.
  let spareWorker: GuestWorker | undefined;
  function startWorker(language: GuestPool["language"]): void {
    if (keepsWorker) spareWorker = watch.getWorker(workerOptions);
    if (language === "server") spareWorker = takeServerWorker(workerOptions, env) ?? undefined;
    spareWorker ??= new GuestWorker(workerOptions);
  }
  const slowBuildTimer = setTimeout(() => {
    if (isGo && process.stderr.isTTY) {
      printNotice("still building; the first build also compiles Go's standard library");
    }
  }, SLOW_BUILD_MS);
  const options = { directory, env, notify: printNotice, runSelfTest: createSelfTestRunner(workerOptions) };

  async function buildRust(): Promise<GuestProgram> {
    const binary = findCargoBinary(path, directory);
    startWorker("rust");
    const { buildRustProgram } = await loadRustBuild();
    return buildRustProgram(binary.folder, () => buildCargoGuest(binary, controls), args, options);
  }

  try {
    const program = await (isRust
      ? buildRust()
      : buildGuestProgram(path, args, { ...options, onStart: startWorker }));
    if (program.language === "python") {
      const { assertRunnerWorks } = await loadPythonSelfTest();
      await assertRunnerWorks(program, options.runSelfTest);
    }
    const pool = await GuestPool.create({ ...workerOptions, program: { ...program, env } }, spareWorker);
    watch?.lendWorker(pool);
    return { kind: "guest", pool, runtime: RUNTIMES[program.language] };
  } catch (error) {
    if (!keepsWorker) spareWorker?.end();
    if (error instanceof InvalidValue) throw invalidOptionError("--module", file, error.message, error);
    throw error;
  } finally {
    clearTimeout(slowBuildTimer);
  }
}

export function getWorkerOptions(directory: string): WorkerOptions {
  return { url: WORKER_URL, directory, limits: readGuestLimits(process.env) };
}

function printNotice(text: string): void {
  process.stderr.write(`note: ${escapeControls(text)}\n`);
}

/**
 * Returns the absolute path of the program or module, without importing it. A command line stands for the last
 * file that it names, or else for the working directory.
 *
 * @throws {OptionError} if there is no such file
 */
export async function resolveSubjectPath({ kind, file }: Subject, directory: string): Promise<string> {
  if (kind === "module") return resolveModule(file, directory);
  const { file: path, cwd } = await resolveExecutable({ file, args: [] }, directory);
  return cwd === undefined ? path : (listNamedFiles(file, directory).at(-1) ?? directory);
}

/** @throws {OptionError} with a remedy, if the file or the command line cannot be started */
export async function resolveExecutable(
  { file, args, env }: Pick<Subject, "file" | "args" | "env">,
  directory: string,
): Promise<Executable> {
  if (!isCommandLine({ kind: "bin", file }, directory))
    return { file: await resolveBin(file, directory), args, ...(env && { env }) };
  try {
    const command = parseCommandLine(file, directory);
    await checkExecutable(command.file);
    return { file: command.file, args: [...command.args, ...args], cwd: directory, ...(env && { env }) };
  } catch (error) {
    throw invalidOptionError("--bin", file, error instanceof Error ? error.message : String(error));
  }
}

/**
 * Returns the program's absolute path. A relative one would not work, because nodes run in the temporary
 * directory (MAELSTROM.md section 3).
 *
 * @throws {OptionError} with a remedy, if the program cannot be started
 */
export async function resolveBin(file: string, directory: string): Promise<string> {
  const localPath = resolve(directory, file);
  try {
    const installedPath = existsSync(localPath) ? null : findInstalledSolution(file, directory);
    const program = await checkExecutable(installedPath ?? localPath);
    return program.path;
  } catch (error) {
    const reason = error instanceof Error ? error.message : String(error);
    const advice = existsSync(localPath) ? null : adviseOnCommandLine(file, directory);
    throw invalidOptionError("--bin", file, advice === null ? reason : `${reason}; ${advice}`);
  }
}

/** Only this project's own programs, such as `glomers-echo`, are looked up on the PATH. */
function findInstalledSolution(name: string, directory: string): string | null {
  return /^glomers-[a-z-]+$/.test(name) ? findOnPath(name, directory) : null;
}

/** `--bin python3 -- echo.py` would work in a shell, but a single word is a path. */
function adviseOnCommandLine(file: string, directory: string): string | null {
  if (file.includes("/") || findOnPath(file, directory) === null) return null;
  return `to start the ${file} on your PATH, quote it together with its arguments: --bin "${file} FILE"`;
}

/**
 * @param file - a source file, or a folder. That of a Go package stands for itself, and a Cargo project for the main
 *   file of its binary. Any other stands for its package's main module, or else for its bin or the node that
 *   `glomers new` has written.
 */
async function resolveModule(file: string, directory: string): Promise<string> {
  const invalid = (reason: string): OptionError => invalidOptionError("--module", file, reason);
  const path = resolve(directory, file);
  const stats = statSync(path, { throwIfNoEntry: false });
  if (stats === undefined) throw invalid(`Must be a module that exists, and ${path} does not`);
  try {
    if (isRustProgram(path)) return findCargoBinary(path, directory).entry;
  } catch (error) {
    throw error instanceof InvalidValue ? invalid(error.message) : error;
  }
  if (!stats.isDirectory() || isGoProgram(path)) return path;

  const manifestPath = join(path, "package.json");
  const manifest: unknown = existsSync(manifestPath) ? JSON.parse(readFileSync(manifestPath, "utf8")) : null;
  // The resolver is slow to load, and without a manifest it could find only index.js.
  const mayHaveMain = manifest !== null || existsSync(join(path, "index.js"));
  const main = mayHaveMain ? await findMainModule(path) : null;
  if (main?.exists === true) return main.path;
  const candidates = [findBin(manifest), ...GENERATED_NODES].filter((name) => name !== null);
  const found = candidates.map((name) => join(path, name)).find((candidate) => existsSync(candidate));
  if (found !== undefined) return found;
  if (manifest === null)
    throw invalid("Must be a module, or a directory with a package.json, a Cargo.toml or Go files");
  if (main === null) throw invalid('Must be a package whose "exports" offer "." to an import');
  throw invalid(`Must be a built package: ${main.path} does not exist`);
}

function invalidOptionError(flag: string, value: string, reason: string, cause?: Error): OptionError {
  return new OptionError(`Failed to validate "${flag} ${value}": ${reason}`, { cause });
}
