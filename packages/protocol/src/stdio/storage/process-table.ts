/** Looks at other processes: through `/proc` on Linux, and through `lsof` elsewhere, as on macOS. */
import { type BigIntStats, readdirSync, readFileSync, statSync } from "node:fs";
import { getErrorCode } from "./file-io.ts";

/** The methods never throw. A process that has ended, or that we may not inspect, has no open files. */
export interface ProcessTable {
  /** Returns 0 if the parent is unknown. */
  getParentPid(pid: number): number;
  /** Returns an ID for the pipe or socket on a process's stdin, or undefined if stdin is something else. */
  identifyInputPipe(pid: number): string | undefined;
  hasOpen(pid: number, path: string): boolean;
  /** Process IDs are unique only within a namespace, such as a container. */
  identifyNamespace(): string;
}

export const PROC_TABLE: ProcessTable = {
  getParentPid(pid) {
    const status = attempt(() => readFileSync(`/proc/${pid}/status`, "utf8")) ?? "";
    return Number(/^PPid:\s*(\d+)/m.exec(status)?.[1] ?? 0);
  },
  identifyInputPipe(pid) {
    const stats = statFile(`/proc/${pid}/fd/0`);
    return stats?.isFIFO() || stats?.isSocket() ? identifyFile(stats) : undefined;
  },
  hasOpen(pid, path) {
    const fileId = identifyFile(statFile(path));
    if (fileId === undefined) return false;
    const descriptors = attempt(() => readdirSync(`/proc/${pid}/fd`)) ?? [];
    return descriptors.some(
      (descriptor) => identifyFile(statFile(`/proc/${pid}/fd/${descriptor}`)) === fileId,
    );
  },
  identifyNamespace: () => String(statFile("/proc/self/ns/pid")?.ino ?? 0),
};

export const LSOF_TABLE: ProcessTable = {
  getParentPid: (pid) => Number(runLsof(pid, "R", ["-d", "0"]).get("R") ?? 0),
  identifyInputPipe(pid) {
    // The fields are the type, the address in the kernel, and the inode.
    const fields = runLsof(pid, "tdi", ["-d", "0"]);
    const isPipe = ["PIPE", "FIFO", "unix"].includes(fields.get("t") ?? "");
    return isPipe ? `${fields.get("d")}:${fields.get("i")}` : undefined;
  },
  hasOpen: (pid, path) => runLsof(pid, "f", ["--", path]).has("f"),
  identifyNamespace: () => "0",
};

export const processTable: ProcessTable = process.platform === "linux" ? PROC_TABLE : LSOF_TABLE;

export function isRunning(pid: number): boolean {
  try {
    // Signal 0 only checks that the process exists.
    return process.kill(pid, 0);
  } catch (error) {
    return getErrorCode(error) !== "ESRCH";
  }
}

function statFile(path: string): BigIntStats | undefined {
  return attempt(() => statSync(path, { bigint: true }));
}

function identifyFile(stats: BigIntStats | undefined): string | undefined {
  return stats && `${stats.dev}:${stats.ino}`;
}

/** Returns fields of the open file that `selection` names, by the letters that `lsof -F` gives them. */
function runLsof(pid: number, letters: string, selection: readonly string[]): Map<string, string> {
  const { spawnSync } = process.getBuiltinModule("node:child_process");
  const args = ["-nPw", "-F", letters, "-a", "-p", String(pid), ...selection];
  // There is no output if `lsof` is missing.
  const output: string | null = spawnSync("lsof", args, { encoding: "utf8" }).stdout;
  return new Map(output?.split("\n").map((line) => [line.charAt(0), line.slice(1)]));
}

function attempt<T>(action: () => T): T | undefined {
  try {
    return action();
  } catch {
    return undefined;
  }
}
