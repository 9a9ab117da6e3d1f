/**
 * Decides which programs run in a copy of the user's current folder. Only scripts do.
 *
 * A project's tool must run in place. In a copy, `uv run` and `pnpm start` conclude that the project has moved, and
 * rewrite the user's installed packages to point into the copy. A shell script may call such a tool.
 */
import { accessSync, constants, realpathSync } from "node:fs";
import { basename, dirname, isAbsolute, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import type { Executable } from "@gossip-glomers/host/build/executable";
import { locateBundledScript } from "@gossip-glomers/host/bundled-script";
import { isSource } from "@gossip-glomers/host/files/source-tree";
import { ifAccessible, isFolder, isRegularFile, readHead } from "@gossip-glomers/trace/file-system";
import { isInOurSolution } from "../find/our-solutions.ts";
import { isCopied } from "./list-folder.ts";
import { findCopiedFolder, planCopy } from "./plan-copy.ts";
import { findShimTarget } from "./workspace-links.ts";

const INTERPRETER = /^(python[\d.]*t?|ruby[\d.]*|node|bun|deno|java)$/;

const PYTHON = /^(python|pypy)/;

/** The project tools that Python can start, as in `python3 -m uv run`. */
const PYTHON_TOOL = /^(uv|poetry|pdm|hatch|pipenv)$/;

/** Captures the interpreter's name. */
const SHEBANG = /^#!\s*(?:\S*\/env\s+(?:(?:-\S+|\w+=\S*)\s+)*)?(?:\S*\/)?(\S+)/;

/** pip and uv start Python through the shell if a shebang cannot hold its path, as when that contains a space. */
const PYTHON_THROUGH_SHELL = /^#!\/bin\/sh\n'''exec' .*\b((?:python|pypy)[\d.]*t?)\b/;

const SHEBANG_BYTES = 1024;

/** Makes a script run in a copy of `directory`. Returns any other program as it is. */
export async function confineScript(program: Executable, directory: string): Promise<Executable> {
  return isScript(program, findCopiedFolder(directory)) ? withFolderCopy(program, directory) : program;
}

/** Like `confineScript`, but the code runs from its original files, where a debugger's breakpoints are. */
export async function confineDebuggedScript(program: Executable, directory: string): Promise<Executable> {
  const folder = findCopiedFolder(directory);
  if (program.cwd === undefined || !isScript(program, folder)) return program;
  const toOriginal = (word: string): string => {
    const path = resolve(directory, word);
    return isOwnCode(path, folder) ? path : word;
  };
  const plan = await planCopy(directory, listProgramPaths(program, directory));
  const copy = { ...plan, codePaths: [], redirectsPython: false };
  return { ...program, args: program.args.map(toOriginal), copy };
}

/** Makes a program run in a copy of `directory`, unless neither its code nor its working directory is there. */
export async function withFolderCopy(program: Executable, directory: string): Promise<Executable> {
  const { file, args, cwd } = program;
  const folder = findCopiedFolder(directory);
  const words = [file, ...args];
  const ownCode = words.filter((word) => isOwnCode(word, folder));
  const shimTarget = findShimTarget(file, folder);
  if (shimTarget !== undefined) ownCode.push(shimTarget);
  if (cwd === undefined && ownCode.length === 0 && !words.some(isConsoleScript)) return program;
  const plan = await planCopy(directory, [...ownCode, ...listProgramPaths(program, directory)]);
  const codePaths = shimTarget === undefined ? ownCode : [file, ...ownCode];
  const redirectsPython = PYTHON.test(basename(file)) || PYTHON.test(readInterpreter(file) ?? "");
  return { ...program, copy: { ...plan, codePaths, redirectsPython } };
}

/** Lists the code and the folders that the arguments name, as in `node main.js`, `node .` and `python3 -m app.main`. */
function listProgramPaths({ args }: Executable, directory: string): readonly string[] {
  const module = args.includes("-m") ? args[args.indexOf("-m") + 1]?.replaceAll(".", "/") : undefined;
  const words = module === undefined ? args : [...args, module, `${module}.py`];
  const paths = words.map((word) => resolve(directory, word));
  return paths.filter((path) => isFolder(path) || isCode(path) || path.endsWith(".jar"));
}

/**
 * Returns the command that starts a script's copy. If the temporary directory is mounted with `noexec`, the
 * kernel refuses to start the copy, so we pass it to the interpreter in its shebang as the kernel would. The
 * script still cannot execute other files of the copy. The remedy is to set `TMPDIR` to a folder that allows
 * execution.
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

function isScript({ file, args }: Executable, folder: string): boolean {
  if (INTERPRETER.test(basename(file)) || file === process.execPath) {
    const [flag, module = ""] = args;
    return flag !== "-m" || !PYTHON_TOOL.test(module);
  }
  if (isConsoleScript(file)) return true;
  const script = findShimTarget(file, folder) ?? file;
  // Only the user's own files count. A tool such as npm has a shebang too, and our solutions write only to their
  // data directories.
  if (!isOwnCode(script, folder) || isInOurSolution(script)) return false;
  return script !== file || INTERPRETER.test(readInterpreter(file) ?? "");
}

/**
 * Whether a word is the absolute path of a command that a Python installer has generated, other than a project tool.
 * The command lies outside the copy, but imports the user's code through an editable install.
 */
function isConsoleScript(word: string): boolean {
  if (!isAbsolute(word) || basename(dirname(word)) !== "bin" || !isRegularFile(word)) return false;
  return !PYTHON_TOOL.test(basename(word)) && PYTHON.test(readInterpreter(word) ?? "");
}

/** Whether a word is the absolute path of the user's script or source file, and the copy of `folder` contains it. */
function isOwnCode(word: string, folder: string): boolean {
  if (!isAbsolute(word) || !isCode(word)) return false;
  const file = realpathSync(word);
  // Our launcher may lie in the folder, but needs the rest of our bundle, which the copy may omit.
  return isCopied(file, folder) && file !== fileURLToPath(locateBundledScript("launcher.js"));
}

function isCode(path: string): boolean {
  return isRegularFile(path) && (isSource(path) || readInterpreter(path) !== undefined);
}

function readInterpreter(file: string): string | undefined {
  const head = ifAccessible(() => readHead(file, SHEBANG_BYTES)) ?? "";
  return (PYTHON_THROUGH_SHELL.exec(head) ?? SHEBANG.exec(head))?.[1];
}
