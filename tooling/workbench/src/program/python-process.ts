/** A Python program has the same interpreter and the same files in both clocks: those of its process. */
import { relative, resolve } from "node:path";
import type { Subject } from "@gossip-glomers/engine";
import { isPythonProgram, planPythonStart } from "@gossip-glomers/guests/node";
import { joinWords, toOperand } from "./find/discovery/candidate.ts";

export function isPythonGuest({ kind, file }: Pick<Subject, "kind" | "file">, directory: string): boolean {
  return kind === "module" && isPythonProgram(resolve(directory, file));
}

/** Returns the value of `--bin` that starts a script: its path, or a command line. */
export function formatPythonProcess(file: string, directory: string): string {
  const path = relative(directory, resolve(directory, file));
  const { interpreter, moduleName } = planPythonStart(path, directory);
  if (interpreter === null) return path;
  return joinWords([interpreter, ...(moduleName === null ? [toOperand(path)] : ["-m", moduleName])]);
}
