/**
 * A process for Deno or Bun starts in the user's folder, and a simulated node on an empty disk. A node that misses its
 * file of settings there may fall back on other values. No error shows that, and both a pass and a failure would be
 * those of another program.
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
