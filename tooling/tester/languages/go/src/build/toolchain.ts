/** Finds and runs the user's `go` command. */

import { execFile } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { InvalidValue, NeedsRealTime } from "@gossip-glomers/engine/data";

/** The oldest supported release is 1.19. */
export const MIN_GO_MINOR_VERSION = 19;

export const GO_DOWNLOAD_URL = "https://go.dev/dl/";

const SIGNAL_DELIVERY_MS = 100;

const MAX_OUTPUT_BYTES = 256 * 2 ** 20;

/** The settings of `go env` that can change a binary. */
export const BUILD_SETTINGS = [
  "GOVERSION",
  "GOROOT",
  "GOFLAGS",
  "GOEXPERIMENT",
  "GOFIPS140",
  "GOWASM",
] as const;

/** Request only these, because a full `go env` probes the C compiler and is several times slower. */
const SETTINGS = [...BUILD_SETTINGS, "GOMOD", "GOWORK", "GOMODCACHE", "GOHOSTOS", "GOHOSTARCH"] as const;

export interface GoInvocation {
  readonly directory: string;
  readonly env: NodeJS.ProcessEnv;
  /** The executable. By default it is `go`, on the PATH. */
  readonly command?: string;
  /** Stops the command. */
  readonly signal?: AbortSignal | undefined;
}

/** The command ran and failed. The message is its output. */
export class GoCommandError extends Error {
  override readonly name: string = "GoCommandError";
}

/**
 * Returns the command's stdout.
 *
 * @throws {GoCommandError} if the command fails
 * @throws {InvalidValue} if Go is not installed
 * @throws {Error} if the command is interrupted, which says nothing about the program
 */
export function runGo(args: readonly string[], invocation: GoInvocation): Promise<string> {
  const { directory, env, command = "go", signal } = invocation;
  if (signal?.aborted) return rejectAsInterrupted();
  // Set PWD too, because Go prefers PWD to the resolved working directory when it builds paths.
  const options = { cwd: directory, env: { ...env, PWD: directory }, maxBuffer: MAX_OUTPUT_BYTES };
  return new Promise((resolve, reject) => {
    // `execFile` accepts a signal too, but then calls back while `go` may still be writing temporary files.
    const child = execFile(command, args, options, (error, stdout, stderr) => {
      signal?.removeEventListener("abort", stop);
      if (error === null) resolve(stdout);
      else if (signal?.aborted || error.signal === "SIGINT") resolve(rejectAsInterrupted());
      else if (error.code === "ENOENT") reject(createMissingGoError());
      else reject(new GoCommandError(stderr.trim() || error.message));
    });
    const stop = (): boolean => child.kill("SIGINT");
    signal?.addEventListener("abort", stop);
  });
}

/**
 * Ctrl-C reaches us and our child at once, but we may notice the child's exit first. So wait until our own signal
 * has been handled, which sets the exit code.
 */
export async function rejectAsInterrupted(): Promise<never> {
  await sleep(SIGNAL_DELIVERY_MS);
  throw new Error("the build was interrupted");
}

/**
 * Calls `use` with an empty folder, which is deleted afterwards. Set `GOTMPDIR` to it, because `go` leaves its
 * temporary files behind if it is interrupted.
 */
export async function withScratchFolder<Result>(use: (folder: string) => Promise<Result>): Promise<Result> {
  const folder = mkdtempSync(join(tmpdir(), "glomers-go-"));
  try {
    return await use(folder);
  } finally {
    // A compiler that outlives `go` may still add a file.
    rmSync(folder, { recursive: true, force: true, maxRetries: 3 });
  }
}

function createMissingGoError(): InvalidValue {
  return new InvalidValue(
    `It is a Go program, but there is no go command on the PATH. Install Go 1.${MIN_GO_MINOR_VERSION} or ` +
      `newer from ${GO_DOWNLOAD_URL}, or pass a compiled program to --bin.`,
  );
}

/** The Go version and settings that apply when `go` runs in a given folder. */
export interface GoToolchain {
  /** Such as `go1.22.3`. */
  readonly version: string;
  readonly minorVersion: number;
  /** The result of `go env`. */
  readonly settings: Readonly<Partial<Record<(typeof SETTINGS)[number], string>>>;
}

/** @throws {InvalidValue} if Go is missing or too old */
export async function findToolchain(invocation: GoInvocation): Promise<GoToolchain> {
  const settings: GoToolchain["settings"] = JSON.parse(
    await runGo(["env", "-json", ...SETTINGS], invocation),
  );
  // Releases before 1.16 have no GOVERSION.
  const version = settings.GOVERSION || "older than go1.16";
  const minorVersion = Number(/go1\.(\d+)/.exec(version)?.[1] ?? 0);
  if (minorVersion < MIN_GO_MINOR_VERSION) {
    const reason = `Virtual time needs Go 1.${MIN_GO_MINOR_VERSION} or newer, but yours is ${version}.`;
    const advice = `Install a newer one from ${GO_DOWNLOAD_URL}, or build the program with go build and pass it to --bin.`;
    throw new NeedsRealTime({ cause: "lack", reason }, advice);
  }
  return { version, minorVersion, settings };
}
