/**
 * Gives nodes that would start in the user's folder a copy of it instead. They find their settings at the usual
 * relative paths, and whatever they overwrite or delete is only the copy.
 */
import { existsSync, realpathSync } from "node:fs";
import { dirname, extname, join, resolve, sep } from "node:path";
import { OptionError, type Subject } from "@gossip-glomers/engine";
import type { Executable, FileCopy } from "@gossip-glomers/host/build/executable";
import { findRepository, isWithin, listProjectFiles } from "@gossip-glomers/host/files/project-files";
import { isSource } from "@gossip-glomers/host/files/source-tree";
import { listAncestors, readHead } from "@gossip-glomers/trace/file-system";
import { type CopyLimits, FULL_COPY, PROJECT_COPY, planCopy } from "./inputs/plan-copy.ts";
import { findInputScope } from "./inputs/scope.ts";
import { parseScriptCommand } from "./script-command.ts";

/** Python or Ruby code that may import modules from outside its folder, without naming their files. */
const OUTSIDE_IMPORT = /\bsys\.path\b|\$LOAD_PATH\b|\$:|^\s*require\w*\W+\.\./m;

/** Imports come at the top of a file. */
const HEAD_BYTES = 2 ** 16;

interface Placement {
  readonly subject: Subject;
  readonly directory: string;
  /** Set if the code must not run from its copy, as under a debugger, whose breakpoints are in the originals. */
  readonly runsOriginalCode?: boolean;
}

/**
 * Moves a command line that only starts a script into a copy of the project. Returns any other program as it
 * is: an executable file starts in an empty folder, and another command may depend on the user's.
 *
 * @throws {OptionError} if the files that the program names are too large to copy
 */
export async function inProjectCopy(program: Executable, placement: Placement): Promise<Executable> {
  const command = parseScriptCommand(program);
  if (command === null) return program;
  const copy = await planProjectCopy(placement, PROJECT_COPY);
  const script = command.script && resolve(placement.directory, command.script);
  const copiedScript = script && canRunCopy(script, copy, placement) ? script : undefined;
  return {
    ...program,
    args: command.absoluteArgs,
    keepsHome: true,
    scratch: { ...copy, script: copiedScript },
  };
}

/** Like `inProjectCopy`, but also runs the copy of an executable script. Its working directory stays empty. */
export async function withCopiedCode(program: Executable, placement: Placement): Promise<Executable> {
  if (program.cwd !== undefined || readHead(program.file, 2) !== "#!")
    return inProjectCopy(program, placement);
  const copy = await planProjectCopy(placement, PROJECT_COPY);
  if (!canRunCopy(program.file, copy, placement)) return program;
  return { ...program, keepsHome: true, scratch: { ...copy, script: program.file } };
}

/** @throws {OptionError} if the files that the program names are too large to copy */
export async function planProjectCopy(
  { subject, directory, runsOriginalCode = false }: Placement,
  limits: CopyLimits,
): Promise<FileCopy> {
  const scope = await findInputScope(subject, join(directory, "store"), directory);
  const request = { sources: [], seesProject: true, loadsInPlace: runsOriginalCode, homes: [] };
  const copy = planCopy(scope, { ...request, limits }) ?? planCopy(scope, { ...request, limits: FULL_COPY });
  if (copy === null) {
    throw new OptionError(
      "The nodes run in a copy of your folder, but the files that your code names are too large to copy. " +
        'To run them in the folder itself, start the command line with env, as in --bin "env python3 node.py".',
    );
  }
  const outsideCode = listOutsideCode(copy.files, directory);
  const files = [...new Set([...copy.files, ...outsideCode.slice(0, limits.maxEntries)])];
  const omitted = [...copy.omitted, ...outsideCode.slice(limits.maxEntries)];
  return { ...copy, files, omitted, packageFolders: listPackageFolders(files, directory) };
}

/**
 * A copied script also keeps the paths that it derives from its own location away from the user's files. But it
 * works only if all the code around it was copied too.
 */
function canRunCopy(script: string, copy: FileCopy, { directory, runsOriginalCode }: Placement): boolean {
  if (runsOriginalCode === true || !isWithin(script, directory) || realpathSync(script) !== script)
    return false;
  const lacksCode = copy.omitted.length > 0 || [...copy.largeFiles.keys()].some((file) => isSource(file));
  return copy.files.includes(script) && !lacksCode;
}

function listOutsideCode(files: readonly string[], directory: string): readonly string[] {
  const importer = files.find(
    (file) => /\.(py|rb)$/.test(file) && OUTSIDE_IMPORT.test(readHead(file, HEAD_BYTES)),
  );
  const root = findRepository(directory) ?? dirname(directory);
  if (importer === undefined || root === directory) return [];
  const paths = listProjectFiles(root).map((name) => join(root, name));
  return paths.filter((path) => extname(path) === extname(importer) && !isWithin(path, directory));
}

function listPackageFolders(files: readonly string[], directory: string): readonly string[] {
  const parents = new Set([directory, ...files.map((file) => dirname(file))]);
  const folders = new Set([...parents].flatMap((folder) => listAncestors(folder)));
  // A package's own packages are behind the outer link. Setting up a link there would change the original.
  const outside = [...folders].filter((folder) => !folder.split(sep).includes("node_modules"));
  return outside
    .map((folder) => join(folder, "node_modules"))
    .filter((path) => existsSync(path) && !isWithin(directory, path));
}
