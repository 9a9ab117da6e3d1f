/** Builds a program. Only the user's own `--build` goes through a shell. */
import { type ChildProcessByStdio, type SpawnOptionsWithStdioTuple, spawn } from "node:child_process";
import { once } from "node:events";
import { resolve } from "node:path";
import type { Readable } from "node:stream";
import { OptionError, type Subject } from "@gossip-glomers/engine";
import type { Context } from "../cli/context.ts";
import { displayPath } from "../files.ts";
import type { ChosenProgram } from "./find/choose-program.ts";
import { findPathError } from "./find/config/entry-path.ts";
import type { Build } from "./find/discovery/candidate.ts";
import { findCargoExecutable } from "./find/discovery/cargo.ts";

/** A compiler prints its first error, which matters most, at the start. */
const MAX_BUILD_OUTPUT_LENGTH = 20_000;

/** Cargo's lines of progress would push its errors off the screen. */
const CARGO_PROGRESS = /^ +(Compiling|Download(ed|ing)|Updating|Locking|Adding|Blocking) .*\n/gm;

const TERMINAL_INTERVAL_MS = 1_000;

/** In a pipe every line of progress stays, so there are few. */
const PIPE_INTERVAL_MS = 15_000;

/**
 * Shows a notice for as long as a build takes, with its time and the last line that it reports.
 *
 * @param isLogged - whether a pipe gets the notice at once, and not only after a long wait
 */
export async function showBuild<Result>(
  build: (report: (line: string) => void) => Promise<Result>,
  isLogged: boolean,
  { output }: Context,
): Promise<Result> {
  const notice = "Building your program…";
  const show = (text: string): void => (output.interactive ? output.status(text) : output.printError(text));
  if (output.interactive || isLogged) show(notice);
  const start = performance.now();
  let lastLine = "";
  function showProgress(): void {
    const seconds = Math.round((performance.now() - start) / 1000);
    show(`${notice} ${seconds} s   ${lastLine}`.slice(0, output.columns).trimEnd());
  }
  const timer = setInterval(showProgress, output.interactive ? TERMINAL_INTERVAL_MS : PIPE_INTERVAL_MS);
  try {
    return await build((line) => {
      lastLine = line;
    });
  } finally {
    clearInterval(timer);
    output.status(null);
  }
}

/**
 * Returns the subject to start. Cargo's configuration may put an executable anywhere, so Cargo is asked for it.
 *
 * @throws {OptionError} with the build's output, if it fails
 */
export async function buildProgram(program: ChosenProgram, context: Context): Promise<Subject> {
  const subject = await buildSubject(program, context);
  const error = findPathError(program, context.directory);
  if (error !== null) throw error;
  return subject;
}

async function buildSubject({ subject, build }: ChosenProgram, context: Context): Promise<Subject> {
  const command = subject.build;
  if (command === undefined) return subject;
  const stdout = await showBuild((report) => runBuild(command, build, report, context), true, context);
  if (build?.cargoBinary === undefined) return subject;
  const executable = findCargoExecutable(stdout, build.cargoBinary);
  if (executable === null) throw new OptionError(`The build made no executable: ${command}`);
  return { ...subject, file: displayPath(executable, context.directory) };
}

function startBuild(
  command: string,
  build: Build | null,
  { directory, env }: Context,
): ChildProcessByStdio<null, Readable, Readable> {
  // In a group of its own, the build can be stopped together with the compilers that it has started.
  const options: SpawnOptionsWithStdioTuple<"ignore", "pipe", "pipe"> = {
    env,
    detached: true,
    stdio: ["ignore", "pipe", "pipe"],
  };
  if (build === null) return spawn(command, { ...options, shell: true, cwd: directory });
  const [tool = "", ...args] = build.words;
  if (build.cargoBinary !== undefined) args.push("--message-format=json-render-diagnostics");
  return spawn(tool, args, { ...options, cwd: resolve(directory, build.folder) });
}

/** Returns Cargo's messages, or nothing for any other tool. */
async function runBuild(
  command: string,
  build: Build | null,
  report: (line: string) => void,
  context: Context,
): Promise<string> {
  const { signal: interruption } = context.interruption;
  const child = startBuild(command, build, context);
  const isCargo = build?.cargoBinary !== undefined;
  let messages = "";
  let text = "";
  let unfinishedLine = "";
  function addText(chunk: string): void {
    const lines = (unfinishedLine + chunk).split("\n");
    unfinishedLine = lines.pop()?.slice(0, MAX_BUILD_OUTPUT_LENGTH) ?? "";
    if (lines.length > 0) report(lines.at(-1)?.trim() ?? "");
    text = (text + chunk).replace(CARGO_PROGRESS, "").slice(0, MAX_BUILD_OUTPUT_LENGTH);
  }
  child.stderr.setEncoding("utf8").on("data", addText);
  child.stdout.setEncoding("utf8").on("data", (chunk: string) => {
    if (isCargo) messages += chunk;
    else addText(chunk);
  });
  function stop(): void {
    try {
      if (child.pid !== undefined) process.kill(-child.pid, "SIGTERM");
    } catch {
      // The build has just ended.
    }
  }
  interruption.addEventListener("abort", stop);
  const [code, signal] = await once(child, "close")
    .catch(() => {
      throw new OptionError(`The build needs ${child.spawnfile}, which cannot be started: ${command}`);
    })
    .finally(() => interruption.removeEventListener("abort", stop));
  if (interruption.aborted) throw new Error("the build was interrupted");
  if (code === 0) return messages;
  throw new OptionError(
    `The build failed with ${signal ?? `exit code ${code}`}: ${command}\n${text}`.trimEnd(),
  );
}
