/** Describes another process: through `/proc` on Linux, and through `ps` elsewhere, as on macOS. */
import { readFileSync } from "node:fs";

export interface ProcessInfo {
  /** The process ID and the start time. Unlike the process ID alone, this is never reused. */
  readonly id: string;
  readonly parentPid: number;
  readonly command: string;
}

/** Returns undefined if the process has ended, or if we may not inspect it. */
export function readProcess(pid: number): ProcessInfo | undefined {
  try {
    return process.platform === "linux" ? readFromProc(pid) : readFromPs(pid);
  } catch {
    return undefined;
  }
}

export function readFromProc(pid: number): ProcessInfo {
  const stat = readFileSync(`/proc/${pid}/stat`, "utf8");
  // The second field is a name in parentheses, which may contain spaces. We need fields 4 and 22 of proc(5).
  const fieldsFromThird = stat.slice(stat.lastIndexOf(")") + 2).split(" ");
  const command = readFileSync(`/proc/${pid}/cmdline`, "utf8").replaceAll("\0", " ").trim();
  return { id: `${pid}-${fieldsFromThird[19]}`, parentPid: Number(fieldsFromThird[1]), command };
}

export function readFromPs(pid: number): ProcessInfo {
  const { execFileSync } = process.getBuiltinModule("node:child_process");
  const args = ["-ww", "-o", "ppid=", "-o", "lstart=", "-o", "command=", "-p", String(pid)];
  // Without an environment, the start time has five words, such as `Sun Jan 10 01:45:39 2027`.
  const line = execFileSync("/bin/ps", args, { encoding: "utf8", env: {}, stdio: "pipe" });
  const [parentPid, ...words] = line.trim().split(/\s+/);
  const startTime = words.splice(0, 5).join("-");
  return { id: `${pid}-${startTime}`, parentPid: Number(parentPid), command: words.join(" ") };
}
