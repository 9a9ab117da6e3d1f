/** Finds the interpreter and the author's files of a Python program. */
import { execFileSync } from "node:child_process";
import { readdirSync } from "node:fs";
import { dirname, join } from "node:path";
import { readSource } from "../../files.ts";
import type { PythonProgram } from "../program.ts";

export function buildPythonProgram(path: string, args: readonly string[], directory: string): PythonProgram {
  const printExecutable = ["-c", "import sys; print(sys.executable)"];
  const interpreter = execFileSync("python3", printExecutable, { encoding: "utf8" }).trim();
  const root = dirname(path);
  const paths = readdirSync(root)
    .filter((name) => name.endsWith(".py"))
    .map((name) => join(root, name));
  const sources = new Map(paths.map((file) => [file, readSource(file, directory)]));
  return { language: "python", interpreter, entry: { kind: "script", path }, args, directory, root, sources };
}
