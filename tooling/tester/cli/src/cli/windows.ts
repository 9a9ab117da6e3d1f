/** Windows is not supported. We only print a warning there, because some commands work anyway. */
import { OptionError } from "@gossip-glomers/engine/data";

/** The commands that find, build or start the user's program. */
const PROGRAM_COMMANDS = [
  "challenges",
  "test",
  "sweep",
  "explore",
  "shrink",
  "debug",
  "doctor",
  "maelstrom test",
  "maelstrom challenges",
  "maelstrom doctor",
];

export function getWindowsWarning(command: string): string | null {
  if (process.platform !== "win32" || !PROGRAM_COMMANDS.includes(command)) return null;
  return "glomers does not support Windows, so this command may fail. Use WSL, which `wsl --install` sets up.";
}

/**
 * Call this when a program was not found. The search relies on execute bits and forward slashes, so on Windows its
 * failure does not mean that the program is missing.
 */
export function rejectFailedSearchOnWindows(program: string): void {
  if (process.platform !== "win32") return;
  throw new OptionError(`glomers cannot find ${program} on Windows. Run this command in WSL.`);
}
