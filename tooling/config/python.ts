/** Finds the interpreters for the tests that start Python nodes. */
import { execFileSync } from "node:child_process";
import { existsSync, mkdirSync, symlinkSync } from "node:fs";
import { delimiter, join } from "node:path";
import { canTest } from "./languages.ts";

export interface TestedPython {
  /** Such as `3.9`. */
  readonly version: string;
  /** An absolute path. */
  readonly executable: string;
}

/**
 * Lists the interpreters on which the runner is tested: those in `GLOMERS_TEST_PYTHONS`, which is written like a PATH,
 * or else `python3`. CI names the oldest and the newest that we support.
 */
export function listPythons(): readonly TestedPython[] {
  const named = (process.env.GLOMERS_TEST_PYTHONS ?? "").split(delimiter).filter((path) => path !== "");
  if (named.length > 0) return named.map(describePython);
  return canTest("python3") ? [describePython("python3")] : [];
}

function describePython(command: string): TestedPython {
  const script = "import sys; print('%d.%d' % sys.version_info[:2]); print(sys.executable)";
  const output = execFileSync(command, ["-c", script], { encoding: "utf8" });
  const [version = "", executable = ""] = output.split("\n");
  return { version, executable };
}

/**
 * Returns a PATH on which `python3` is the real interpreter. Under pyenv or asdf it is a shell script, whose
 * lookup of the interpreter takes longer than most nodes run.
 */
export function pathWithPython(): string {
  const folder = join(import.meta.dirname, "node_modules/.python");
  const link = join(folder, "python3");
  mkdirSync(folder, { recursive: true });
  try {
    const printExecutable = ["-c", "import sys; print(sys.executable)"];
    if (!existsSync(link))
      symlinkSync(execFileSync("python3", printExecutable, { encoding: "utf8" }).trim(), link);
  } catch {
    // Another package's tests created the link first, or Python is missing, which the tests will report.
  }
  return `${folder}${delimiter}${process.env.PATH}`;
}
