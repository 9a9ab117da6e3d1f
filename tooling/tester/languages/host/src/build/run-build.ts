/** Runs the command of a build. */

import { type ChildProcessByStdio, type SpawnOptionsWithStdioTuple, spawn } from "node:child_process";
import { once } from "node:events";
import { resolve } from "node:path";
import type { Readable } from "node:stream";
import { OptionError } from "@gossip-glomers/engine";
import { isExecFormatError } from "@gossip-glomers/simulator/node";
import { expandReferences } from "./expand-references.ts";
import type { Build } from "./launch.ts";

/** Keep only the start of the output, because the first error matters most. */
const MAX_BUILD_OUTPUT_LENGTH = 20_000;

/** Removed, so that Cargo's progress lines do not push its errors off the screen. */
const CARGO_PROGRESS = /^ +(Compiling|Download(ed|ing)|Updating|Locking|Adding|Blocking) .*\n/gm;

export interface BuildControls {
  readonly directory: string;
  readonly env: NodeJS.ProcessEnv;
  /** Stops the build. If omitted, the build runs in our process group, so that Ctrl-C stops it directly. */
  readonly signal?: AbortSignal;
  /** Receives the latest line of its output. */
  readonly report?: (line: string) => void;
}

function startBuild(
  command: string,
  build: Build | null,
  { directory, env, signal }: BuildControls,
): ChildProcessByStdio<null, Readable, Readable> {
  // Use a separate process group, so that we can stop the build and its compilers together.
  const options: SpawnOptionsWithStdioTuple<"ignore", "pipe", "pipe"> = {
    env,
    detached: signal !== undefined,
    stdio: ["ignore", "pipe", "pipe"],
  };
  if (build === null) return spawn(expandReferences(command), { ...options, shell: true, cwd: directory });
  const [tool = "", ...args] = build.words.map(expandReferences);
  if (build.cargoBinary !== undefined) args.push("--message-format=json-render-diagnostics");
  const cwd = resolve(directory, build.folder);
  try {
    return spawn(tool, args, { ...options, cwd });
  } catch (error) {
    if (!isExecFormatError(error)) throw error;
    // Retry through a shell, which macOS needs to start a script without a shebang. `"$@"` keeps the
    // arguments literal.
    return spawn("/bin/sh", ["-c", 'exec "$0" "$@"', tool, ...args], { ...options, cwd });
  }
}

/**
 * Runs the build. Returns Cargo's JSON messages, or "" for any other build tool.
 *
 * @param build - null if a shell is to run `command`
 * @throws {OptionError} with the build's output, if it fails
 */
export async function runBuild(
  command: string,
  build: Build | null,
  controls: BuildControls,
): Promise<string> {
  const { signal: interruption, report } = controls;
  const child = startBuild(command, build, controls);
  const isCargo = build?.cargoBinary !== undefined;
  let messages = "";
  let text = "";
  let unfinishedLine = "";
  function addText(chunk: string): void {
    const lines = (unfinishedLine + chunk).split("\n");
    unfinishedLine = lines.pop()?.slice(0, MAX_BUILD_OUTPUT_LENGTH) ?? "";
    if (lines.length > 0) report?.(lines.at(-1)?.trim() ?? "");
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
  interruption?.addEventListener("abort", stop);
  const [code, signal] = await once(child, "close")
    .catch(() => {
      throw new OptionError(`The build needs ${child.spawnfile}, which cannot be started: ${command}`);
    })
    .finally(() => interruption?.removeEventListener("abort", stop));
  if (interruption?.aborted) throw new Error("the build was interrupted");
  if (code === 0) return messages;
  throw new OptionError(
    `The build failed with ${signal ?? `exit code ${code}`}: ${command}\n${text}`.trimEnd(),
  );
}
