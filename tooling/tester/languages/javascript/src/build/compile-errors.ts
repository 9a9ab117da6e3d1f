/**
 * Locates JavaScript and TypeScript errors in the original source. The file is parsed again, because the
 * failing build step may have seen rewritten code.
 */

import { SourceMap } from "node:module";
import { CompileError, type Diagnostic, locateOffset } from "@gossip-glomers/host/compile-error";
import { readProgramFile } from "@gossip-glomers/host/files/read-sources";
import { isTypeScript } from "../compile/file-kinds.ts";
import type { Compiled } from "../compile/tsc.ts";

type Problem = Omit<Diagnostic, "path">;

/** The parsers end a message with its position. */
const POSITION_SUFFIX = / \(\d+:\d+\)$/;

/** The file is valid in the latest version of the language, but our build or the running Node cannot compile it. */
export class NewerSyntaxError extends CompileError {}

/** Runs a build step for one file, and converts its error to one that points into that file. */
export async function locateErrors<Result>(
  path: string,
  entry: string | undefined,
  step: () => Result | Promise<Result>,
): Promise<Result> {
  try {
    return await step();
  } catch (error) {
    throw await createSyntaxError(path, error, entry);
  }
}

/**
 * @param cause - the error of the step that has failed
 * @param entry - the program's main file
 */
export async function createSyntaxError(path: string, cause: unknown, entry = path): Promise<CompileError> {
  const text = readProgramFile(path).replace(/^#!.*/, "");
  let script: Compiled = { code: text };
  if (isTypeScript(path)) {
    const { compileTypeScript } = await import("../compile/typescript.ts");
    try {
      script = compileTypeScript(text, path, entry);
    } catch (error) {
      return new CompileError([{ ...readReportedProblem(error), path }]);
    }
  }
  // Parse the result too, because type stripping misses errors such as duplicate declarations.
  const found = await checkJavaScript(script.code);
  const diagnostic = { ...restorePosition(found ?? readReportedProblem(cause), script, text), path };
  // Our parser does not support decorators. If it rejects an `@`, the code may still be valid.
  const mayBeValid = found === null || found.message.includes("'@'");
  return mayBeValid ? new NewerSyntaxError([diagnostic]) : new CompileError([diagnostic]);
}

export class MissingImportError extends CompileError {
  readonly specifier: string;

  constructor(importer: string, specifier: string) {
    const isFile = isPath(specifier);
    const message = `Cannot find the ${isFile ? "JavaScript, TypeScript or JSON file" : "module"} "${specifier}"`;
    const advice = isFile ? undefined : "If it is a package, install it.";
    super([{ ...locateImport(importer, specifier), message }], advice);
    this.specifier = specifier;
  }
}

export function isPath(specifier: string): boolean {
  return /^[./]/.test(specifier);
}

/**
 * Returns the position of `specifier` in its import statement. If `name` is given, returns the position of
 * that imported name instead.
 */
export function locateImport(path: string, specifier: string, name?: string): Omit<Diagnostic, "message"> {
  const text = readProgramFile(path);
  const imports = [...text.matchAll(/\b(?:from|import|require\()\s*(?=["'](.*?)["'])/g)];
  const found = imports.find(([, imported]) => imported === specifier);
  const offset = found === undefined ? 0 : found.index + found[0].length;
  const nameOffset = name === undefined ? -1 : text.lastIndexOf(name, offset);
  return { path, ...locateOffset(text, nameOffset < 0 ? offset : nameOffset) };
}

/** Maps a position in compiled code back to the original source. */
function restorePosition(problem: Problem, { code, map }: Compiled, text: string): Problem {
  const { line, column } = problem;
  if (map !== undefined) {
    const entry = new SourceMap(JSON.parse(map)).findEntry(line - 1, column - 1);
    if (!("originalLine" in entry)) return problem;
    return { ...problem, line: entry.originalLine + 1, column: entry.originalColumn + 1 };
  }
  // Search the same line of the original for the token, starting at this column. Stripping types can only
  // have moved the token left.
  const rest = code.split("\n")[line - 1]?.slice(column - 1) ?? "";
  const [token = ""] = /^\w+|^./.exec(rest) ?? [];
  const offset = text.split("\n")[line - 1]?.indexOf(token, column - 1) ?? -1;
  return offset < 0 ? problem : { ...problem, column: offset + 1 };
}

/**
 * Parses the code as a module and as a script, and returns null if either succeeds. Otherwise returns the
 * error from the parse that got further. On a tie, prefers the module error because it is clearer, for
 * example for a misplaced `await`.
 */
async function checkJavaScript(code: string): Promise<Problem | null> {
  const asModule = await findProblem(code, "module");
  if (asModule === null) return null;
  const asScript = await findProblem(code, "script");
  if (asScript === null) return null;
  return asScript.line > asModule.line ? asScript : asModule;
}

async function findProblem(code: string, sourceType: "module" | "script"): Promise<Problem | null> {
  const { parse } = await import("acorn");
  try {
    parse(code, { ecmaVersion: "latest", sourceType, allowReturnOutsideFunction: sourceType === "script" });
    return null;
  } catch (error) {
    return { ...locateOffset(code, Number(Object(error).pos ?? 0)), message: readMessage(error) };
  }
}

function readMessage(error: unknown): string {
  return (error instanceof Error ? error.message : String(error)).replace(POSITION_SUFFIX, "");
}

/**
 * Extracts an error's position. Parsers put it in `loc`; V8 gives only the line, at the start of the stack
 * trace.
 */
function readReportedProblem(error: unknown): Problem {
  const [, stackLine = 1] = /^.*:(\d+)\n/.exec(String(Object(error).stack)) ?? [];
  const { line = stackLine, column = 1 } = Object(Object(error).loc);
  return { line: Number(line), column: Math.max(Number(column), 1), message: readMessage(error) };
}
