/** The Python runtime. A program uses the same interpreter and files in real and virtual time. */
import { existsSync } from "node:fs";
import { homedir } from "node:os";
import { join, relative, resolve } from "node:path";
import type { Subject } from "@gossip-glomers/engine";
import { isCommandLine, listNamedFiles } from "@gossip-glomers/host/build/command-line";
import { joinWords, toOperand } from "@gossip-glomers/host/build/launch";
import type { BuildOptions, Confirmation, LocatedModule, Runtime } from "@gossip-glomers/host/runtime";
import { isFolder } from "@gossip-glomers/trace/file-system";
import { isPythonProgram, planPythonStart } from "./build/start.ts";
import type { PythonProgram } from "./program.ts";

/**
 * Matches errors about a missing file. These may be our fault, because the confirming process runs on a
 * partial copy of the user's files.
 */
const MISSING_FILE = /\b(File|Module)NotFoundError\b|No such file or directory|No module named/;

export const PYTHON: Runtime<PythonProgram> = {
  compilation: "quick",
  keepsWorker: true,
  isPackage: false,
  failsPartsOfBrokenTemplate: true,
  offersSweep: false,
  // Each step is a process switch, so 1 ms sleeps are costly even without traffic.
  budget: { messages: 120_000, megabytes: 100, timersPerSecond: 13_000 },
  isPreemptible: true,
  detectsRaces: false,
  notesUnfinishedHandlers: true,
  mayHideRealIo: false,
  mayShareState: false,
  isProgram: (path) => !isFolder(path) && isPythonProgram(path),
  build,
  buildProcess: async (located, directory) => planProcess(located, directory),
  hasProcessRun: true,
  planConfirmation,
  findSource,
  suggestProcess: planProcess,
  chooseSourceLines: () => "always",
  process: {
    plan: (subject, directory) => planProcess({ subject, path: resolve(directory, subject.file) }, directory),
    findReplayed: formatPythonProcess,
  },
};

/** Returns the value of `--bin` that starts a script: its path, or a command line. */
export function formatPythonProcess(file: string, directory: string): string {
  const path = relative(directory, resolve(directory, file));
  const { interpreter, moduleName } = planPythonStart(path, directory);
  if (interpreter === null) return path;
  return joinWords([interpreter, ...(moduleName === null ? [toOperand(path)] : ["-m", moduleName])]);
}

function planProcess({ subject, path }: LocatedModule, directory: string): Subject {
  return { ...subject, kind: "bin", file: formatPythonProcess(path, directory) };
}

/**
 * Plans the real process that confirms a virtual-time pass. We start Python directly, using the interpreter
 * path from the build. A wrapper such as uv would not find Python, because the process gets a temporary home
 * folder.
 */
async function planConfirmation(
  located: LocatedModule,
  program: PythonProgram,
  directory: string,
): Promise<Confirmation> {
  const { interpreter, version, environment, entry, args, sources } = program;
  const script = entry.kind === "script" ? entry.path : undefined;
  const entryArgs = entry.kind === "script" ? [entry.path] : ["-m", entry.name];
  const env = {
    PYTHONUSERBASE: findUserBase(version, environment),
    ...environment,
    PYTHONDONTWRITEBYTECODE: "1",
  };
  return {
    subject: planProcess(located, directory),
    executable: {
      file: interpreter,
      args: [...entryArgs, ...args],
      env,
      ...(program.workingDirectory === program.directory && { cwd: directory }),
    },
    copy: { sources: [...sources.keys()], script },
    // Any startup crash may be our fault, because we run the script in a copy of the project. The script may
    // depend on its original location or surroundings.
    mayBeOurFault: ({ hasStarted, isProven, errors }) =>
      (!hasStarted && isProven) || MISSING_FILE.test(errors),
  };
}

/**
 * Returns the folder that `pip install --user` installs into. Derives it from `HOME`, like Python's `site`
 * module.
 */
function findUserBase(version: string, { HOME = homedir() }: PythonProgram["environment"]): string {
  const macFrameworkBase = join(HOME, "Library", "Python", version.split(".", 2).join("."));
  return existsSync(macFrameworkBase) ? macFrameworkBase : join(HOME, ".local");
}

async function build({ subject, path }: LocatedModule, options: BuildOptions): Promise<PythonProgram> {
  const { buildPythonProgram } = await import("./build/build.ts");
  const program = await buildPythonProgram(path, subject.args, options);
  const { assertRunnerWorks } = await import("./build/self-test.ts");
  await assertRunnerWorks(program, options.runSelfTest);
  // The build misses imports that use `sys.path` or a computed name.
  return { ...program, lateRoot: { folder: program.root, directory: program.directory } };
}

/**
 * Returns the Python script that `--bin` starts, or null. If `--bin` is a command line, it must use the same
 * interpreter that virtual time would use.
 */
async function findSource(bin: Subject, directory: string): Promise<string | null> {
  const paths = isCommandLine(bin, directory)
    ? listNamedFiles(bin.file, directory).filter((path) => formatPythonProcess(path, directory) === bin.file)
    : [resolve(directory, bin.file)];
  return paths.find((path) => isPythonProgram(path)) ?? null;
}
