/**
 * Decides which programs run in a copy of the user's current folder. Only scripts do.
 *
 * A project's tool must run in place. In a copy, `uv run` and `pnpm start` conclude that the project has moved, and
 * rewrite the user's installed packages to point into the copy. A shell script may call such a tool.
 */
import { accessSync, constants, realpathSync } from "node:fs";
import { basename, isAbsolute, resolve } from "node:path";
import type { Executable } from "@gossip-glomers/host/build/executable";
import { isSource } from "@gossip-glomers/host/files/source-tree";
import { ifAccessible, isRegularFile, readHead } from "@gossip-glomers/trace/file-system";
import { isInOurSolution } from "../find/our-solutions.ts";
import { isCopied, listOriginals } from "./list-folder.ts";

const INTERPRETER = /^(python[\d.]*t?|ruby[\d.]*|node|bun|deno|java)$/;

/** The project tools that Python can start, as in `python3 -m uv run`. */
const PYTHON_TOOL = /^(uv|poetry|pdm|hatch|pipenv)$/;

/** Captures the interpreter's name. */
const SHEBANG = /^#!\s*(?:\S*\/env\s+(?:(?:-\S+|\w+=\S*)\s+)*)?(?:\S*\/)?(\S+)/;

const SHEBANG_BYTES = 256;

/**
 * Makes a script run in a copy of `directory`. Returns any other program as it is.
 *
 * @throws {FolderTooLarge}
 */
export async function confineScript(program: Executable, directory: string): Promise<Executable> {
  return isScript(program, directory) ? withFolderCopy(program, directory) : program;
}

/**
 * Like `confineScript`, but the code runs from its original files, where a debugger's breakpoints are.
 *
 * @throws {FolderTooLarge}
 */
export async function confineDebuggedScript(program: Executable, directory: string): Promise<Executable> {
  if (program.cwd === undefined || !isScript(program, directory)) return program;
  const toOriginal = (word: string): string => {
    const path = resolve(directory, word);
    return isOwnCode(path, directory) ? path : word;
  };
  return { ...program, args: program.args.map(toOriginal), copy: { folder: directory, codePaths: [] } };
}

/**
 * Makes a program run in a copy of `directory`, unless neither its code nor its working directory is there.
 *
 * @throws {FolderTooLarge}
 */
export async function withFolderCopy(program: Executable, directory: string): Promise<Executable> {
  const codePaths = [program.file, ...program.args].filter((word) => isOwnCode(word, directory));
  if (program.cwd === undefined && codePaths.length === 0) return program;
  // List the folder now, so that one that is too large is refused before a run begins.
  await listOriginals(directory);
  return { ...program, copy: { folder: directory, codePaths } };
}

/**
 * Returns the command that starts a script's copy. If the temporary directory is mounted with `noexec`, the kernel
 * refuses to start the copy, so we pass it to the interpreter in its shebang as the kernel would.
 */
export function planStartOfCopy(file: string, args: readonly string[]): Pick<Executable, "file" | "args"> {
  try {
    accessSync(file, constants.X_OK);
    return { file, args };
  } catch {
    const head = ifAccessible(() => readHead(file, SHEBANG_BYTES)) ?? "";
    const [, interpreter, argument] = /^#![ \t]*(\S+)[ \t]*(.*\S)?/.exec(head) ?? [];
    if (interpreter === undefined) return { file, args };
    return { file: interpreter, args: argument === undefined ? [file, ...args] : [argument, file, ...args] };
  }
}

function isScript({ file, args }: Executable, directory: string): boolean {
  if (INTERPRETER.test(basename(file)) || file === process.execPath) {
    const [flag, module = ""] = args;
    return flag !== "-m" || !PYTHON_TOOL.test(module);
  }
  // Only the user's own files count. A tool such as npm has a shebang too, and our solutions write only to their
  // data directories.
  if (!isOwnCode(file, directory) || isInOurSolution(file)) return false;
  return INTERPRETER.test(readInterpreter(file) ?? "");
}

/** Whether a word is the absolute path of a script or source file that the copy contains. */
function isOwnCode(word: string, directory: string): boolean {
  if (!isAbsolute(word) || !isRegularFile(word)) return false;
  return isCopied(realpathSync(word), directory) && (isSource(word) || readInterpreter(word) !== undefined);
}

function readInterpreter(file: string): string | undefined {
  const head = ifAccessible(() => readHead(file, SHEBANG_BYTES));
  return SHEBANG.exec(head ?? "")?.[1];
}
