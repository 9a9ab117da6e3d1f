/**
 * Moves Deno and Bun programs that read local files to real time. A real process starts in the user's folder,
 * but a simulated node has an empty disk. It might silently fall back to defaults for a missing config file,
 * which would make the verdict meaningless.
 */
import { resolve } from "node:path";
import { locateOffset } from "../../compile-error.ts";
import { createUnsupportedError } from "../../unsupported.ts";
import type { JavaScriptProgram, OtherRuntime } from "../run/program.ts";
import { isFile } from "./resolve.ts";

/** Captures the relative path. */
const FILE_READ = /\b(?:readFile|readFileSync|existsSync)\(\s*["']([^"'/][^"']*)["']/g;

/** @throws {NeedsRealTime} if the program reads a file of the working directory */
export function checkReadFiles(
  { sources }: JavaScriptProgram,
  { name }: OtherRuntime,
  directory: string,
): void {
  for (const { file, text } of sources.values()) {
    for (const { 1: path = "", index } of text.matchAll(FILE_READ)) {
      if (!isFile(resolve(directory, path))) continue;
      const { line } = locateOffset(text, index);
      throw createUnsupportedError(`${file}:${line} reads "${path}", which virtual time leaves to ${name}.`);
    }
  }
}
