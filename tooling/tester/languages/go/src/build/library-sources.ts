/** Reads and patches the files of Go's standard library that a build compiles. */
import { readFileSync } from "node:fs";
import { join, posix } from "node:path";
import type { GoProject } from "./project.ts";
import { runGo } from "./toolchain.ts";

/** The text of each file, by its path from GOROOT/src. */
export type LibrarySources = ReadonlyMap<string, string>;

/**
 * Inserts one statement at the start of a function. The statement goes on the same line as the opening brace,
 * to preserve line numbers in stack traces.
 */
export interface Patch {
  /** Relative to GOROOT/src. */
  readonly file: string;
  /** The start of the function's first line. */
  readonly declaration: string;
  /** If set, patch a closure inside the function instead. The closure's first line must contain this text. */
  readonly closure?: string;
  readonly statement: string;
}

/**
 * Reads `files`. Skips files that a build constraint excludes, because patching them would silently have no
 * effect.
 */
export async function readCompiledSources(
  { goroot, flags, invocation }: GoProject,
  files: ReadonlySet<string>,
): Promise<LibrarySources> {
  const packages = new Set([...files].map((file) => posix.dirname(file)));
  const format = "-f={{range .GoFiles}}{{$.ImportPath}}/{{.}} {{end}}";
  const output = await runGo(["list", "-e", "-find", format, ...flags, ...packages], invocation);
  const compiled = output.split(/\s+/).filter((file) => files.has(file));
  return new Map(compiled.map((file) => [file, readFileSync(join(goroot, "src", file), "utf8")]));
}

/** Returns null if the source lacks the function. */
export function applyPatch(source: string, { declaration, closure, statement }: Patch): string | null {
  const lines = source.split("\n");
  const start = lines.findIndex((line) => line.startsWith(declaration));
  if (start < 0) return null;
  const functionLines = lines.slice(start, lines.indexOf("}", start));
  const offset = closure === undefined ? 0 : functionLines.findIndex((line) => line.includes(closure));
  const line = functionLines[offset];
  if (line === undefined || !line.endsWith("{")) return null;
  return lines.with(start + offset, `${line} ${statement}`).join("\n");
}
