/** Turns a program for virtual time (`--module`) into the same program as a process (`--bin`). */
import { createHash } from "node:crypto";
import { realpathSync } from "node:fs";
import { join, relative } from "node:path";
import { fileURLToPath } from "node:url";
import { InvalidValue, OptionError, type Subject } from "@gossip-glomers/engine";
import {
  buildNativeProgram,
  isGoProgram,
  isJavaScriptProgram,
  isPythonProgram,
} from "@gossip-glomers/guests/node";
import { displayPath, readHead } from "../files.ts";
import { findCargoBinary, isRustProgram } from "./cargo/find-binary.ts";
import { buildCargoProcess } from "./cargo/run-cargo.ts";
import { findOnPath } from "./command-line.ts";
import { hasExecuteBit } from "./files/source-tree.ts";
import { joinWords, toOperand } from "./find/discovery/candidate.ts";
import { locateBuildCache } from "./find/discovery/find-programs.ts";
import { formatPythonProcess } from "./python-process.ts";
import { resolveExecutable, resolveSubjectPath } from "./resolve-subject.ts";

/** The bundle has the launcher beside this code. Tests run the sources, and use the bundle's launcher too. */
const LAUNCHER = fileURLToPath(
  new URL(import.meta.url.endsWith(".ts") ? "../../dist/launcher.js" : "./launcher.js", import.meta.url),
);

/**
 * Returns a subject that is ready to start. Its `build` only serves the command that repeats a run.
 *
 * @throws {OptionError} if the program does not compile for this machine, or has no interpreter
 */
export async function buildForRealTime(subject: Subject, directory: string): Promise<Subject> {
  const path = await resolveSubjectPath(subject, directory);
  if (isGoProgram(path)) return buildGo(subject, path, directory);
  if (isPythonProgram(path)) return findPythonProcess(subject, path, directory);
  if (isRustProgram(path)) return buildRust(subject, path, directory);
  const node = nameRunningNode(directory);
  const file = toOperand(displayPath(path, directory));
  const startWith = (words: readonly string[]): Subject => ({
    ...subject,
    kind: "bin",
    file: joinWords(words),
  });
  if (!(await isJavaScriptProgram(path))) {
    const variables = Object.keys(subject.env ?? {}).map((name) => `--env=${name}`);
    return startWith([node, LAUNCHER, "--server", ...variables, file]);
  }
  if (/\.m?ts$/.test(path)) return startWith([node, LAUNCHER, file]);
  // A shebang may give Node flags that the program needs.
  if (readHead(path, 2) === "#!" && hasExecuteBit(path)) return { ...subject, kind: "bin", file };
  return startWith([node, file]);
}

async function findPythonProcess(subject: Subject, path: string, directory: string): Promise<Subject> {
  const asProcess: Subject = { ...subject, kind: "bin", file: formatPythonProcess(path, directory) };
  await resolveExecutable(asProcess, directory);
  return asProcess;
}

async function buildGo(subject: Subject, path: string, directory: string): Promise<Subject> {
  const key = createHash("sha256").update(path).digest("hex").slice(0, 12);
  const executable = join(locateBuildCache(process.env), key);
  const built = await buildNativeProgram(path, executable).catch((error: unknown) => {
    if (!(error instanceof InvalidValue)) throw error;
    throw new OptionError(`Failed to validate "--module ${subject.file}": ${error.message}`);
  });
  const folder = relative(directory, built.directory);
  const changeFolder = folder === "" ? undefined : joinWords(["cd", toOperand(folder)]);
  const steps = [subject.build, changeFolder, joinWords(built.words)].filter((step) => step !== undefined);
  return { ...subject, kind: "bin", file: executable, build: steps.join(" && ") };
}

async function buildRust(subject: Subject, path: string, directory: string): Promise<Subject> {
  const { file, build } = await buildCargoProcess(findCargoBinary(path, directory), directory);
  const steps = [subject.build, build].filter((step) => step !== undefined);
  return { ...subject, kind: "bin", file: displayPath(file, directory), build: steps.join(" && ") };
}

/** Virtual time stands in for the Node that runs this command, which need not be the one on the PATH. */
function nameRunningNode(directory: string): string {
  const onPath = findOnPath("node", directory);
  const isSame = onPath !== null && realpathSync(onPath) === realpathSync(process.execPath);
  return isSame ? "node" : process.execPath;
}
