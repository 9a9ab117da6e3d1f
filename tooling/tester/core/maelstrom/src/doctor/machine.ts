/** The system as the doctor's checks see it: an interface that tests fake, and its real implementation. */
import { execFile } from "node:child_process";
import { constants } from "node:fs";
import { open, stat, statfs } from "node:fs/promises";
import { arch, freemem, tmpdir, totalmem } from "node:os";
import { delimiter, dirname, join, resolve } from "node:path";
import { canAccess, type Inspection, inspect } from "../install/installed.ts";
import {
  type HostEnvironment,
  type Installation,
  type Location,
  locateMaelstrom,
} from "../install/locate.ts";

export interface CommandResult {
  /** The exit code, or null if a signal ended the process. */
  readonly code: number | null;
  /** Stdout, followed by stderr. */
  readonly text: string;
}

export interface Machine {
  readonly env: NodeJS.ProcessEnv;
  readonly platform: NodeJS.Platform;
  /** As Node names it: `x64`, `arm64`. */
  readonly arch: string;
  readonly nodeVersion: string;
  /** The working directory, in which runs are stored. */
  readonly directory: string;
  readonly temporaryDirectory: string;
  /** Searches the PATH for a program. Returns its full path, or null. */
  which(program: string): Promise<string | null>;
  /** Runs a program. Returns null if it cannot be started, is killed or times out. */
  run(path: string, args: readonly string[]): Promise<CommandResult | null>;
  fileKind(path: string): Promise<"file" | "folder" | "other" | "missing">;
  isExecutable(path: string): Promise<boolean>;
  mayWrite(path: string): Promise<boolean>;
  /** Reads the first bytes of a file. Returns null if it cannot be read. */
  readHead(path: string, bytes: number): Promise<Uint8Array | null>;
  /** The free bytes on the file system of a path, which need not exist yet. Null if they are not reported. */
  freeDisk(path: string): Promise<number | null>;
  memory(): { readonly total: number; readonly available: number };
  locateMaelstrom(): Location;
  inspect(installation: Installation): Promise<Inspection>;
}

/** Ample for printing a version. Without a timeout, a program that prompts on the terminal would hang. */
const COMMAND_TIMEOUT_MS = 20_000;

export function realMachine(host: HostEnvironment): Machine {
  const { env, platform, directory } = host;
  return {
    env,
    platform,
    arch: arch(),
    nodeVersion: process.versions.node,
    directory,
    temporaryDirectory: tmpdir(),
    which: (program) => which(program, env.PATH ?? "", directory),
    run: (path, args) => run(path, args, env),
    async fileKind(path) {
      const stats = await stat(path).catch(() => null);
      if (stats === null) return "missing";
      // Pipes must not count as files: opening one blocks until it has a writer.
      if (stats.isFile()) return "file";
      return stats.isDirectory() ? "folder" : "other";
    },
    isExecutable: (path) => canAccess(path, constants.X_OK),
    mayWrite: (path) => canAccess(path, constants.W_OK),
    readHead,
    freeDisk,
    memory: () => measureMemory(platform),
    locateMaelstrom: () => locateMaelstrom(host),
    inspect: (installation) => inspect(installation),
  };
}

export async function which(program: string, path: string, directory: string): Promise<string | null> {
  for (const folder of path.split(delimiter)) {
    // An empty entry means the working directory.
    const candidate = join(resolve(directory, folder), program);
    const stats = await stat(candidate).catch(() => null);
    if (stats?.isFile() === true && (await canAccess(candidate, constants.X_OK))) return candidate;
  }
  return null;
}

function run(path: string, args: readonly string[], env: NodeJS.ProcessEnv): Promise<CommandResult | null> {
  return new Promise((settle) => {
    const options = { env, timeout: COMMAND_TIMEOUT_MS, killSignal: "SIGKILL" } as const;
    const child = execFile(path, args, options, (error, stdout, stderr) => {
      const text = `${stdout}${stderr}`;
      if (error === null) settle({ code: 0, text });
      else settle(typeof error.code === "number" ? { code: error.code, text } : null);
    });
    // A program that reads stdin gets EOF instead of blocking.
    child.stdin?.end();
  });
}

async function readHead(path: string, bytes: number): Promise<Uint8Array | null> {
  const file = await open(path).catch(() => null);
  if (file === null) return null;
  try {
    const { buffer, bytesRead } = await file.read(Buffer.alloc(bytes), 0, bytes, 0);
    return buffer.subarray(0, bytesRead);
  } catch {
    return null;
  } finally {
    await file.close();
  }
}

/** Measures the nearest ancestor of `path` that exists. */
async function freeDisk(path: string): Promise<number | null> {
  const stats = await statfs(path).catch(() => null);
  if (stats !== null) return stats.bavail * stats.bsize;
  return dirname(path) === path ? null : freeDisk(dirname(path));
}

function measureMemory(platform: NodeJS.Platform): ReturnType<Machine["memory"]> {
  // Without a container limit, this is 0 or more than the physical memory.
  const limit = process.constrainedMemory();
  const total = limit > 0 && limit < totalmem() ? limit : totalmem();
  // macOS fills idle memory with its file cache, which `freemem` counts as used.
  if (platform === "darwin") return { total, available: total };
  return { total, available: Math.min(freemem(), total) };
}
