/** Asks the operating system what another process is doing. */
import { spawnSync } from "node:child_process";
import { existsSync, readdirSync, readFileSync } from "node:fs";

/** Waiting for a CPU or the disk counts as `awake`, so machine load cannot make a process look `asleep`. */
export type ProcessState = "awake" | "asleep" | "ended";

export function readProcessState(pid: number): ProcessState {
  return summarizeStates(existsSync("/proc/self/task") ? readThreadStates(pid) : askPs(pid));
}

/** @param states - the letter of each thread, or of the whole process, as in ps(1) on Linux and macOS */
function summarizeStates(states: readonly string[]): ProcessState {
  const living = states.filter((state) => state !== "Z" && state !== "X");
  if (living.length === 0) return "ended";
  return living.every((state) => state === "S" || state === "I") ? "asleep" : "awake";
}

function readThreadStates(pid: number): string[] {
  const folder = `/proc/${pid}/task`;
  try {
    return readdirSync(folder).map((thread) => {
      const stat = readFileSync(`${folder}/${thread}/stat`, "utf8");
      // The name is in parentheses, and may contain any character.
      return stat.charAt(stat.lastIndexOf(") ") + 2);
    });
  } catch {
    // The process or one of its threads has exited. If the process still exists, report it as running.
    return existsSync(folder) ? ["R"] : [];
  }
}

function askPs(pid: number): string[] {
  const { error, stdout } = spawnSync("/bin/ps", ["-o", "state=", "-p", String(pid)], { encoding: "utf8" });
  if (error !== undefined) return ["R"];
  return stdout.trim() === "" ? [] : [stdout.trim().charAt(0)];
}
