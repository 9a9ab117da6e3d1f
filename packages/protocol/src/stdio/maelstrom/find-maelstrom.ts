/** Recognises Maelstrom among this process's ancestors. Maelstrom sets no variable that would tell a node. */
import { type ProcessInfo, readProcess } from "./read-process.ts";

/** Matches the arguments of a JVM that runs Maelstrom's jar or main class, or that `lein run` has started. */
const MAELSTROM_ARGUMENT = /\bmaelstrom([^\s/]*\.jar|\.core)\b| -Dmaelstrom\.version=/;

/** Returns undefined unless Maelstrom has started this process, directly or through wrappers. */
export function findMaelstrom(pid: number = process.ppid): ProcessInfo | undefined {
  const ancestor = pid > 0 ? readProcess(pid) : undefined;
  if (ancestor === undefined || isMaelstromCommand(ancestor.command)) return ancestor;
  return findMaelstrom(ancestor.parentPid);
}

export function isMaelstromCommand(command: string): boolean {
  // The program's path may contain spaces, so it ends at the first option.
  const [program = ""] = command.split(" -", 1);
  return program.endsWith("java") && MAELSTROM_ARGUMENT.test(command);
}
