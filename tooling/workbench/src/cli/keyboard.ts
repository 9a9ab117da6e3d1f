/**
 * Reads single keys from the terminal.
 *
 * The terminal is in raw mode only during a read. At all other times it turns Ctrl-C and Ctrl-Z into signals itself.
 */
import { spawnSync } from "node:child_process";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { setTimeout } from "node:timers/promises";

const CTRL_C = "\u0003";
const CTRL_Z = "\u001a";
const CTRL_BACKSLASH = "\u001c";

/** No signal tells a running job that the shell has moved it to the foreground. */
const FOREGROUND_POLL_INTERVAL_MS = 500;

/** A job that starts in the background may never get a key, as under `timeout` in a script. */
export function isBackgroundJob(): boolean {
  return readJobState() === "background";
}

/** Returns null if the signal is aborted first. */
export async function readKeyInTerminal(signal: AbortSignal): Promise<string | null> {
  while (!signal.aborted) {
    const job = readJobState();
    if (job === "background") {
      await setTimeout(FOREGROUND_POLL_INTERVAL_MS, undefined, { signal }).catch(() => {});
      continue;
    }
    const text = await readRawText(signal);
    // A terminal signals the whole job, which may include npx or a script.
    const target = job === "foreground" ? 0 : process.pid;
    if (text.includes(CTRL_C)) process.kill(target, "SIGINT");
    else if (text.includes(CTRL_BACKSLASH)) process.kill(target, "SIGQUIT");
    else if (text.includes(CTRL_Z) && job === "foreground") process.kill(target, "SIGTSTP");
    // Longer text was pasted, or is the escape sequence of an arrow key.
    else if (text.trim().length === 1) return text.trim().toLowerCase();
  }
  return null;
}

/** Returns an empty text if the signal is aborted first. */
async function readRawText(signal: AbortSignal): Promise<string> {
  const { stdin } = process;
  // Reading fails once the terminal is closed. SIGHUP then ends the command.
  if (stdin.listenerCount("error") === 0) stdin.on("error", () => {});
  stdin.setRawMode(true);
  try {
    const [chunk] = await once(stdin.resume(), "data", { signal });
    return String(chunk);
  } catch {
    if (!signal.aborted) await once(signal, "abort");
    return "";
  } finally {
    stdin.pause().setRawMode(false);
  }
}

/** The system stops a background job that reads from its terminal, or changes its mode. */
function readJobState(): "foreground" | "background" | "no job control" {
  const [ownGroup = 0, foregroundGroup = 0] = readProcessGroups().map(Number);
  if (!(foregroundGroup > 0)) return "no job control";
  return ownGroup === foregroundGroup ? "foreground" : "background";
}

/** Returns the id of this process's group, and that of the terminal's foreground group. */
function readProcessGroups(): readonly (string | undefined)[] {
  if (process.platform !== "linux") {
    const { stdout } = spawnSync("ps", ["-o", "pgid=", "-o", "tpgid=", "-p", String(process.pid)]);
    return String(stdout).trim().split(/\s+/);
  }
  const stat = readFileSync("/proc/self/stat", "utf8");
  // The fields before these end with the program's name in parentheses, which may contain anything.
  const [_state, _parent, group, _session, _terminal, foregroundGroup] = stat
    .slice(stat.lastIndexOf(")") + 2)
    .split(" ");
  return [group, foregroundGroup];
}
