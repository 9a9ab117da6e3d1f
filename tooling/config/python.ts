/** For tests that start many nodes in Python. */
import { execFileSync } from "node:child_process";
import { existsSync, mkdirSync, symlinkSync } from "node:fs";
import { delimiter, join } from "node:path";

/**
 * The PATH, with the interpreter itself as `python3`. Under pyenv or asdf, `python3` is a shell script that looks for the interpreter at
 * each start, which takes longer than most nodes run.
 */
export function pathWithPython(): string {
  const folder = join(import.meta.dirname, "node_modules/.python");
  const link = join(folder, "python3");
  mkdirSync(folder, { recursive: true });
  try {
    const where = ["-c", "import sys; print(sys.executable)"];
    if (!existsSync(link)) symlinkSync(execFileSync("python3", where, { encoding: "utf8" }).trim(), link);
  } catch {
    // Another package was faster, or there is no Python, which its tests will report.
  }
  return `${folder}${delimiter}${process.env.PATH}`;
}
