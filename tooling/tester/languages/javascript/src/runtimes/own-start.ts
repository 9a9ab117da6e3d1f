/**
 * Checks whether a TypeScript program would start with the user's own tools. We use our compiler both in
 * virtual time and for processes, and it may accept code that the user's tools reject.
 */

import { findLoggedError } from "@gossip-glomers/diagnostics";
import { expandIfSet } from "@gossip-glomers/host/build/expand-references";
import { displayPath } from "@gossip-glomers/host/files/display-path";
import type { LocatedModule, StartProblem, TryStart } from "@gossip-glomers/host/runtime";
import { hasExecuteBit, readHead } from "@gossip-glomers/trace/file-system";
import { findAliasedImport } from "../build/find-alias.ts";
import { findCompilerOutput, findCompilerSettings } from "../compile/tsconfig.ts";
import type { CompiledModule, JavaScriptProgram } from "../run/program.ts";
import { isBuiltOnlyByTsc, listsToolOtherThanTsc } from "./build-tools.ts";
import { findIntendedRuntime, SHEBANG_BYTES } from "./deno-and-bun.ts";

/** Matches a Node shebang without flags. */
export const PLAIN_SHEBANG = /^#!\s*(\S*\/env\s+|\S*\/)node\s*$/m;

const LOADER_FLAG = /(^|\s)(-r|--(import|require|(experimental-)?loader))\b/;

/** The programs that Node has started without our launcher. They need no second trial. */
const startedByNode = new WeakSet<JavaScriptProgram>();

export async function findStartProblem(
  located: LocatedModule,
  program: JavaScriptProgram,
  directory: string,
  tryStart: TryStart,
): Promise<StartProblem | null> {
  const { path, subject } = located;
  if (!(await hasOnlyNodeAndTsc(located, program))) return null;
  if (isMeantToRunDirectly(located)) {
    const log = await tryWithNode(located, program, tryStart);
    const error = log && findLoggedError(log);
    if (error) return { kind: "refusal", file: displayPath(path, directory), error: error.message };
  }

  const alias = await findAliasedImport(program, directory);
  if (alias === null) return null;
  const isLeftAsWritten = isBuiltOnlyByTsc(path, directory, findCompilerOutput(path), subject.build);
  return isLeftAsWritten ? { kind: "alias", ...alias } : null;
}

/**
 * Whether a TypeScript program's processes can run without our launcher. Maelstrom would then run it with
 * Node's own type stripping, which also starts sooner.
 */
export async function runsWithoutLauncher(
  located: LocatedModule,
  program: JavaScriptProgram,
  tryStart: TryStart,
): Promise<boolean> {
  const { path } = located;
  if (!isMeantToRunDirectly(located) || !(await hasOnlyNodeAndTsc(located, program))) return false;
  // A trial start cannot detect a module that fails to load later, or class fields that `tsc` compiles
  // differently.
  if (program.modules.some(mayLoadLater)) return false;
  if (!findCompilerSettings(path, path).useDefineForClassFields) return false;
  if ((await tryWithNode(located, program, tryStart)) !== null) return false;
  startedByNode.add(program);
  return true;
}

/** Whether the program is in TypeScript, and nothing points to a loader, a bundler or another runtime. */
async function hasOnlyNodeAndTsc(located: LocatedModule, program: JavaScriptProgram): Promise<boolean> {
  const { path } = located;
  if (!hasTypeScript(program) || hasLoader(located)) return false;
  if ((await findIntendedRuntime(path)) !== null) return false;
  const specifiers = program.modules.flatMap(({ imports, requires }) => [
    ...imports.keys(),
    ...requires.keys(),
  ]);
  return !listsToolOtherThanTsc(path, specifiers);
}

/**
 * Whether the user runs the source file itself, through a plain shebang. If the project has a build step, the
 * shebang is meant for the build's output instead.
 */
function isMeantToRunDirectly({ path, subject }: LocatedModule): boolean {
  if (!PLAIN_SHEBANG.test(readHead(path, SHEBANG_BYTES)) || !hasExecuteBit(path)) return false;
  return subject.build === undefined && findCompilerOutput(path) !== "in a folder";
}

/** Returns the node's log if Node cannot start the program. */
async function tryWithNode(
  { path, subject: { args, env = {} } }: LocatedModule,
  program: JavaScriptProgram,
  tryStart: TryStart,
): Promise<readonly string[] | null> {
  if (startedByNode.has(program)) return null;
  return tryStart({ file: process.execPath, args: [path, ...args], env });
}

function mayLoadLater(module: CompiledModule): boolean {
  const { isDependency, imports, staticImports, requires, mayComputeSpecifier } = module;
  if (isDependency) return false;
  const hasDynamicImport = imports.keys().some((specifier) => !staticImports.includes(specifier));
  return hasDynamicImport || requires.size > 0 || mayComputeSpecifier === true;
}

export function hasTypeScript({ modules }: Pick<JavaScriptProgram, "modules">): boolean {
  return modules.some(({ path }) => /\.[cm]?ts$/.test(path));
}

export function hasLoader({ subject }: LocatedModule): boolean {
  return LOADER_FLAG.test(expandIfSet(subject.env?.NODE_OPTIONS ?? process.env.NODE_OPTIONS ?? ""));
}
