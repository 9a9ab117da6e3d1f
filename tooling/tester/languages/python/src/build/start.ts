/**
 * Detects Python programs, and plans how to start them as processes. Virtual time uses the same interpreter.
 */
import { dirname, extname, join, resolve } from "node:path";
import { hasExecuteBit, ifAccessible, isRegularFile, readHead } from "@gossip-glomers/trace/file-system";

/** How much of a file to scan for imports, which come at the top. */
const HEAD_BYTES = 2 ** 20;

const ENVIRONMENT_FOLDERS = [".venv", "venv"];

export interface PythonStart {
  /** A path, or a command on the PATH. Null if the script is executed directly, via its shebang. */
  readonly interpreter: string | null;
  /** The module name for `python -m`. Null if the program is started as a script. */
  readonly moduleName: string | null;
}

/** Checks the file's extension, or the shebang if there is no extension. The file need not exist yet. */
export function isPythonProgram(path: string): boolean {
  if (extname(path) !== "") return extname(path) === ".py";
  return /^#!.*\b(python|pypy|uv\b)/.test(readShebang(path));
}

/**
 * Chooses the interpreter, in this order: a virtual environment beside or above the script (active or not),
 * an executable script's shebang, and `python3` on the PATH (which follows any active environment).
 *
 * @param file - relative to `directory`, or absolute
 */
export function planPythonStart(file: string, directory: string): PythonStart {
  const path = resolve(directory, file);
  const environment = extname(file) === ".py" ? findVirtualEnvironment(file, directory) : null;
  if (environment === null && hasExecuteBit(path) && readShebang(path) !== "")
    return { interpreter: null, moduleName: null };
  // Python allows a relative import only in a file that was started as a module.
  const isModule = !/^(\.\.)?\//.test(file) && /^from \./m.test(readHeadIfPresent(path, HEAD_BYTES));
  const moduleName = isModule ? file.replace(/\.py$/, "").replaceAll("/", ".") : null;
  return { interpreter: environment ?? "python3", moduleName };
}

/** Returns the shebang line, or "" if there is none. */
export function readShebang(path: string): string {
  return /^#!.*/.exec(readHeadIfPresent(path, 256))?.[0] ?? "";
}

function findVirtualEnvironment(file: string, directory: string): string | null {
  for (let folder = file; folder !== dirname(folder);) {
    folder = dirname(folder);
    const interpreters = ENVIRONMENT_FOLDERS.map((name) => join(folder, name, "bin", "python"));
    const found = interpreters.find((interpreter) => hasExecuteBit(resolve(directory, interpreter)));
    if (found !== undefined) return found;
  }
  return null;
}

/** Returns "" for anything but a regular file, because reading a FIFO would block. */
function readHeadIfPresent(path: string, maxBytes: number): string {
  if (!isRegularFile(path)) return "";
  return ifAccessible(() => readHead(path, maxBytes)) ?? "";
}
