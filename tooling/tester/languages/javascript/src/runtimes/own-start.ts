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
import { findCompilerOutput } from "../compile/tsconfig.ts";
import type { JavaScriptProgram } from "../run/program.ts";
import { isBuiltOnlyByTsc, namesToolBesideTsc } from "./build-tools.ts";
import { findIntendedRuntime, SHEBANG_BYTES } from "./deno-and-bun.ts";

/** Matches a Node shebang without flags. */
export const PLAIN_SHEBANG = /^#!\s*(\S*\/env\s+|\S*\/)node\s*$/m;

const LOADER_FLAG = /(^|\s)(-r|--(import|require|(experimental-)?loader))\b/;

export async function findStartProblem(
  located: LocatedModule,
  program: JavaScriptProgram,
  directory: string,
  tryStart: TryStart,
): Promise<StartProblem | null> {
  const { path, subject } = located;
  if (!hasTypeScript(program) || hasLoader(located) || (await findIntendedRuntime(path)) !== null)
    return null;
  const specifiers = program.modules.flatMap(({ imports, requires }) => [
    ...imports.keys(),
    ...requires.keys(),
  ]);
  if (namesToolBesideTsc(path, specifiers)) return null;

  const output = findCompilerOutput(path);
  // Skip the trial start if the project has a build step. The shebang is then meant for the build output, not
  // the source.
  const hasBuild = subject.build !== undefined || output === "in a folder";
  if (!hasBuild && startsItselfWithNode(path)) {
    const { args, env = {} } = subject;
    const log = await tryStart({ file: process.execPath, args: [path, ...args], env });
    const error = log && findLoggedError(log);
    if (error) return { kind: "refusal", file: displayPath(path, directory), error: error.message };
  }

  const alias = await findAliasedImport(program, directory);
  const isLeftAsWritten = alias !== null && isBuiltOnlyByTsc(path, directory, output, subject.build);
  return isLeftAsWritten ? { kind: "alias", ...alias } : null;
}

export function hasTypeScript({ modules }: Pick<JavaScriptProgram, "modules">): boolean {
  return modules.some(({ path }) => /\.[cm]?ts$/.test(path));
}

export function hasLoader({ subject }: LocatedModule): boolean {
  return LOADER_FLAG.test(expandIfSet(subject.env?.NODE_OPTIONS ?? process.env.NODE_OPTIONS ?? ""));
}

function startsItselfWithNode(path: string): boolean {
  return PLAIN_SHEBANG.test(readHead(path, SHEBANG_BYTES)) && hasExecuteBit(path);
}
