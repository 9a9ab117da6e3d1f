/**
 * Reads single keys from the terminal.
 *
 * We enable raw mode only while reading a key. Outside raw mode, the terminal handles Ctrl-C and Ctrl-Z as
 * usual.
 */
import { spawnSync } from "node:child_process";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { setTimeout } from "node:timers/promises";

const CTRL_C = "\u0003";
const CTRL_Z = "\u001a";
const CTRL_BACKSLASH = "\u001c";

/** We poll because a running job gets no signal when the shell moves it to the foreground. */
const FOREGROUND_POLL_INTERVAL_MS = 500;

/**
 * Whether this process is a background job, which may never receive key presses (for example, under `timeout`
 * in a script).
 */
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
    // Like a terminal, signal the whole job, which may include npx or a script.
    const target = job === "foreground" ? 0 : process.pid;
    if (text.includes(CTRL_C)) process.kill(target, "SIGINT");
    else if (text.includes(CTRL_BACKSLASH)) process.kill(target, "SIGQUIT");
    else if (text.includes(CTRL_Z) && job === "foreground") process.kill(target, "SIGTSTP");
    // Ignore longer input, which is pasted text or an arrow key's escape sequence.
    else if (text.trim().length === 1) return text.trim().toLowerCase();
  }
  return null;
}

/** Returns an empty text if the signal is aborted first. */
async function readRawText(signal: AbortSignal): Promise<string> {
  const { stdin } = process;
  // Ignore read errors after the terminal closes. SIGHUP will end the command.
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

/**
 * Returns whether this process is the terminal's foreground job. Check this before reading from the terminal
 * or changing its mode, because the OS suspends a background job that does either.
 */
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
  // Skip past the program name, which is in parentheses and may contain any character.
  const [_state, _parent, group, _session, _terminal, foregroundGroup] = stat
    .slice(stat.lastIndexOf(")") + 2)
    .split(" ");
  return [group, foregroundGroup];
}
