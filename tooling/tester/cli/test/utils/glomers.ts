/** Helpers for end-to-end tests, which run `glomers` as a user would, in a temporary directory. */
// Declares the value that `inject` returns.

import { execFile, spawn } from "node:child_process";
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  readlinkSync,
  realpathSync,
  rmSync,
  symlinkSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join, relative } from "node:path";
import { fileURLToPath } from "node:url";
import { gunzipSync } from "node:zlib";
import { HANG_TIMEOUT_MS } from "@gossip-glomers/config/timeouts";
import { afterAll, beforeAll, inject, onTestFinished, vi } from "vitest";
import type { Context } from "../../src/terminal/context.ts";
import { exitCode } from "../../src/terminal/exit-code.ts";
import { Interruption } from "../../src/terminal/interruption.ts";
import type {} from "./copy-fixtures.ts";

import { type CliResult, runInProcess } from "./in-process.ts";
import { SHORT_RUN_FLAGS } from "./v8-flags.ts";

export const bin: string = fileURLToPath(new URL("../../dist/bin.js", import.meta.url));

/** Returns the absolute path of a file in the copy of `test/fixtures`. */
export function fixture(name: string): string {
  return join(inject("fixturesFolder"), name);
}

/** Returns the absolute path of a server in the copy of `test/variants`, whose `--bug` selects a seeded bug. */
export function variant(name: string): string {
  return fixture(join("..", "variants", `${name}.mjs`));
}

/** Installs our two libraries in a project. As with pnpm, its `node_modules` links to a shared copy. */
export function installLibraries(folder: string): void {
  mkdirSync(join(folder, "node_modules"), { recursive: true });
  symlinkSync(inject("librariesFolder"), join(folder, "node_modules/@gossip-glomers"));
}

export type { CliResult };

export interface TempDirectory {
  readonly path: string;
  /** Reads a file of the run that was started last. */
  readCurrentRun(file: string): string;
  /** Also kills the processes that a failed test has left in it. */
  remove(): void;
}

/** Reads the file at `path`, or else its compressed form, `path.gz`. */
export function readStoredText(path: string): string {
  return existsSync(path) ? readFileSync(path, "utf8") : gunzipSync(readFileSync(`${path}.gz`)).toString();
}

export function createTempDirectory(): TempDirectory {
  // On macOS, the temporary directory is a symbolic link, and processes report its target.
  const path = realpathSync(mkdtempSync(join(tmpdir(), "glomers-test-")));
  return {
    path,
    readCurrentRun: (file) => readStoredText(join(path, "store", "current", file)),
    remove() {
      killProcessesIn(path);
      rmSync(path, { recursive: true, force: true, maxRetries: 3 });
    },
  };
}

/** Returns a directory that is removed when the current test ends. That test must not be concurrent. */
export function createTestDirectory(): TempDirectory {
  const directory = createTempDirectory();
  onTestFinished(() => directory.remove());
  return directory;
}

/** Kills the processes whose working directory is inside `directory`. Only Linux lists them. */
function killProcessesIn(directory: string): void {
  if (process.platform !== "linux") return;
  for (const pid of readdirSync("/proc").map(Number).filter(Number.isInteger)) {
    try {
      const workingDirectory = readlinkSync(`/proc/${pid}/cwd`);
      const isInside = `${workingDirectory}/`.startsWith(`${directory}/`);
      if (isInside && pid !== process.pid) process.kill(pid, "SIGKILL");
    } catch {
      // The process has exited, or belongs to another user.
    }
  }
}

/** Repeats an assertion until it holds. Unlike `expect.poll`, it works in concurrent tests. */
export function waitFor(assertion: () => void): Promise<void> {
  return vi.waitFor(assertion, { timeout: HANG_TIMEOUT_MS });
}

/**
 * Returns the options for running exactly these operations, such as "n0 read". The run ends after the last
 * operation, so a slow machine only takes longer. With a rate and a time limit, it would complete too few
 * operations.
 */
export function scriptOperations(...operations: readonly string[]): string[] {
  const lines = operations.flatMap((operation) => ["--at", `0s ${operation}`]);
  return ["--time-limit", String(HANG_TIMEOUT_MS / 1000), ...lines];
}

const MAX_ATTEMPTS_WHILE_BUSY = 4;

/**
 * Repeats a command while it reports a busy machine, because such a real-time run says nothing about the
 * node. An unexpected result alone never causes a repeat.
 */
export async function repeatWhileBusy(
  run: () => Promise<CliResult>,
  wasBusy = ({ out }: CliResult): boolean => /^BUSY /m.test(out),
): Promise<CliResult> {
  let result = await run();
  for (let attempt = 1; attempt < MAX_ATTEMPTS_WHILE_BUSY && wasBusy(result); attempt += 1) {
    result = await run();
  }
  return result;
}

/** Returns a factory for directories that are removed after the file's last test. */
export function useTempDirectories(): () => TempDirectory {
  const directories: TempDirectory[] = [];
  afterAll(() => {
    for (const directory of directories) directory.remove();
  });
  return () => {
    const directory = createTempDirectory();
    directories.push(directory);
    return directory;
  };
}

// Put `glomers` on the PATH, so that the commands it prints begin with that name.
const binFolder = join(import.meta.dirname, "../../node_modules/.installed");
mkdirSync(binFolder, { recursive: true });
if (!existsSync(join(binFolder, "glomers"))) {
  try {
    // Use a relative link, so that a copied checkout runs its own build.
    symlinkSync(relative(binFolder, bin), join(binFolder, "glomers"));
  } catch {
    // Another worker has just created the link.
  }
}

// Tests must not open a browser.
process.env.BROWSER = "none";

export const environment: NodeJS.ProcessEnv = {
  ...process.env,
  NO_COLOR: "1",
  // Generated tests check this variable, and must not mistake our test runner for the user's.
  VITEST: undefined,
  GITHUB_ACTIONS: undefined,
  // The programs that tests name must not be remembered in the developer's home.
  XDG_STATE_HOME: join(import.meta.dirname, "../../node_modules/.state"),
  PATH: `${binFolder}:${process.env.PATH}`,
};

const FORBID_REAL_TIME = "GLOMERS_TEST_FORBID_REAL_TIME";

/** Lets a spawned `glomers` confirm a pass by running the node as a process, as it does for users. */
export const WITH_PROCESS_RUN: EnvOverrides = { [FORBID_REAL_TIME]: undefined };

/**
 * Enables the process run for this test file. That run confirms a pass with real processes, and must not fail
 * under machine load. It takes two seconds, so use this only where `--virtual` would change what the test
 * checks.
 */
export function allowProcessRun(): void {
  beforeAll(() => {
    const forbidden = process.env[FORBID_REAL_TIME];
    delete process.env[FORBID_REAL_TIME];
    return () => {
      if (forbidden !== undefined) process.env[FORBID_REAL_TIME] = forbidden;
    };
  });
}

/** Changes to `environment`. A value of undefined unsets the variable. */
export type EnvOverrides = Readonly<Record<string, string | undefined>>;

/** Runs `glomers` in this process. */
export function glomers(directory: string, ...args: readonly string[]): Promise<CliResult> {
  return glomersWithEnv({}, directory, ...args);
}

/** Runs `glomers` in this process. Only code that reads `context.env` sees the overrides. */
export function glomersWithEnv(
  overrides: EnvOverrides,
  directory: string,
  ...args: readonly string[]
): Promise<CliResult> {
  return runInProcess({ env: { ...environment, ...overrides } }, directory, args);
}

/**
 * Runs `glomers` in this process, and remembers programs in the directory's own `.state`.
 *
 * @param line - the arguments, separated by spaces
 */
export function runLine(directory: string, line: string): Promise<CliResult> {
  const overrides = { XDG_STATE_HOME: join(directory, ".state"), JENKINS_URL: undefined };
  return glomersWithEnv(overrides, directory, ...line.split(" "));
}

/** Runs `glomers` in this process, as if the solutions that come with it were in `installDirectory`. */
export function glomersInstalledIn(
  installDirectory: string,
  directory: string,
  ...args: readonly string[]
): Promise<CliResult> {
  return runInProcess({ env: environment, installDirectory }, directory, args);
}

/** Runs `glomers` in this process, as the build with this id. */
export function glomersOfBuild(
  buildId: string,
  directory: string,
  ...args: readonly string[]
): Promise<CliResult> {
  return runInProcess({ env: environment, buildId }, directory, args);
}

/** Runs `glomers` in this process, with a user who answers its menus. */
export function glomersAnswering(
  select: Context["select"],
  directory: string,
  ...args: readonly string[]
): Promise<CliResult> {
  return runInProcess({ env: environment, select }, directory, args);
}

/** Runs `glomers` in this process, at a terminal with this many rows. */
export function glomersAtHeight(
  rows: number,
  directory: string,
  ...args: readonly string[]
): Promise<CliResult> {
  return runInProcess({ env: environment }, directory, args, { rows });
}

export const SMALL_TERMINAL = { columns: 80, rows: 24 } as const;

/** Runs `glomers` in this process, at a terminal of the usual default size. */
export function glomersAtSmallTerminal(directory: string, ...args: readonly string[]): Promise<CliResult> {
  return runInProcess({ env: environment }, directory, args, SMALL_TERMINAL);
}

/** Runs `glomers` in this process, with an interruption that the test controls. */
export function glomersWithInterruption(
  interruption: Interruption,
  directory: string,
  ...args: readonly string[]
): Promise<CliResult> {
  return runInProcess({ env: environment, interruption }, directory, args);
}

/** Runs `glomers` in this process, at a terminal whose user presses Ctrl-C once its status line shows `text`. */
export function glomersInterruptedAt(
  text: string,
  directory: string,
  ...args: readonly string[]
): Promise<CliResult> {
  const interruption = new Interruption(() => {});
  const cause = { code: exitCode.interrupted, reason: "interrupted" };
  const status = (line: string | null): void => {
    if (line?.includes(text)) setImmediate(() => interruption.interrupt(cause));
  };
  return runInProcess({ env: environment, interruption }, directory, args, { interactive: true, status });
}

/** Runs the built `glomers` in a child process, and waits for it to exit. */
export function glomersInChild(
  overrides: EnvOverrides,
  directory: string,
  ...args: readonly string[]
): Promise<CliResult> {
  return new Promise((resolve, reject) => {
    const options = { cwd: directory, env: { ...environment, ...overrides }, maxBuffer: 2 ** 26 };
    const child = execFile(
      process.execPath,
      [...SHORT_RUN_FLAGS, bin, ...args],
      options,
      (error, out, err) => {
        // A numeric code is an exit code. A string, such as ENOENT, means that running the process failed.
        if (error !== null && typeof error.code === "string") reject(error);
        else resolve({ code: child.exitCode, out, err });
      },
    );
  });
}

export interface RunningCli {
  kill(signal: NodeJS.Signals): void;
  /** Resolves with all of stdout so far, once it contains or matches `text`. */
  waitForOutput(text: string | RegExp): Promise<string>;
  readonly finished: Promise<CliResult>;
}

/**
 * Starts the built `glomers` in a child process, without waiting for it.
 *
 * @param preload - the URL of a module that the process imports first
 */
export function spawnGlomers(
  directory: string,
  args: readonly string[],
  preload?: string,
  overrides: EnvOverrides = {},
): RunningCli {
  const imports = preload === undefined ? [] : ["--import", preload];
  const env = { ...environment, ...overrides };
  const child = spawn(process.execPath, [...imports, bin, ...args], { cwd: directory, env });
  let out = "";
  let err = "";
  const waiters = new Map<string | RegExp, () => void>();
  const hasPrinted = (text: string | RegExp): boolean =>
    typeof text === "string" ? out.includes(text) : text.test(out);
  child.stdout.setEncoding("utf8").on("data", (chunk: string) => {
    out += chunk;
    for (const [text, notify] of waiters) if (hasPrinted(text)) notify();
  });
  child.stderr.setEncoding("utf8").on("data", (chunk: string) => {
    err += chunk;
  });
  return {
    kill: (signal) => child.kill(signal),
    waitForOutput: (text) =>
      new Promise((resolve) => {
        waiters.set(text, () => resolve(out));
        if (hasPrinted(text)) resolve(out);
      }),
    finished: new Promise((resolve) => {
      child.on("close", (code) => resolve({ code, out, err }));
    }),
  };
}

export function isAlive(pid: number): boolean {
  try {
    // Signal 0 only checks that the process exists.
    process.kill(pid, 0);
    return true;
  } catch {
    return false;
  }
}
