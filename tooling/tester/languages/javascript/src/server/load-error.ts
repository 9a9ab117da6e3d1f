/**
 * Formats an exception thrown while a server module loads. No node has started, so there is no run report.
 */
import { dirname, isAbsolute, resolve, sep } from "node:path";
import { fileURLToPath } from "node:url";
import { toUserPath } from "@gossip-glomers/host/files/read-sources";
import { LoadError } from "@gossip-glomers/host/load-errors";
import { parseStack, type SourceLocation } from "@gossip-glomers/trace";
import { createErrorLocator } from "./error-locator.ts";
import type { ServerProgram } from "./program.ts";

/** The listing shows the line that threw and the three lines above it. */
const LISTED_LINES = 4;

/** Truncates the long lines of minified files. */
const MAX_LINE_CHARS = 200;

const FRAME_LINE = /^\s+at /;

/** A file that the server imported at run time could not be compiled. */
export class LateCompileError extends SyntaxError {
  readonly file: string;

  constructor(file: string, cause: unknown) {
    super(`${file}: ${cause instanceof Error ? cause.message : String(cause)}`, { cause });
    this.file = file;
  }
}

/** @param stack - the error's stack trace, or the thrown value as text if there is no stack trace */
export function createLoadError(program: ServerProgram, error: unknown, stack: string): LoadError {
  const { modules, root } = program;
  const entry = toUserPath(modules[0]?.path ?? "", root.directory);
  const ownFrames = createErrorLocator(root)(error);
  const [thrower] = ownFrames;
  const frames = thrower === undefined ? listPackageFrames(stack, root.directory) : ownFrames;
  const lines = [
    `${entry} could not be loaded, so no node has started.`,
    ...stack.split("\n").filter((line) => !FRAME_LINE.test(line)),
    ...frames.map(({ file, line }) => `    at ${file}:${line}`),
  ];
  const listing = thrower === undefined ? [] : listCode(program, thrower);
  if (listing.length > 0) lines.push("", ...listing);
  return new LoadError(lines.join("\n"));
}

/** Leaves out the frames of Node.js and of the simulator. */
function listPackageFrames(stack: string, directory: string): readonly SourceLocation[] {
  const ourFolder = dirname(fileURLToPath(import.meta.url)) + sep;
  return parseStack(stack)
    .filter(({ file }) => isAbsolute(file) && !file.startsWith(ourFolder))
    .map(({ file, line }) => ({ file: toUserPath(file, directory), line }));
}

function listCode({ sources, root }: ServerProgram, { file, line }: SourceLocation): readonly string[] {
  const texts = sources.get(resolve(root.directory, file))?.text.split(/\r?\n/) ?? [];
  const width = `${file}:${line}`.length;
  const listing: string[] = [];
  for (let number = Math.max(1, line - LISTED_LINES + 1); number <= line; number += 1) {
    const text = texts[number - 1]?.slice(0, MAX_LINE_CHARS) ?? "";
    const place = `${file}:${number}`.padEnd(width);
    if (text.trim() !== "") listing.push(`${number === line ? "▶" : " "}   ${place}  ${text}`);
  }
  return listing;
}
