/** Windows is not supported. We only print a warning there, because some commands work anyway. */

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
