/**
 * Falls back to real time if a Deno or Bun program reads local files. A simulated node has an empty disk and
 * cannot see the user's folder. The program might miss its config file and silently use defaults. The verdict
 * would then be meaningless.
 */
import { resolve } from "node:path";
import { locateOffset } from "@gossip-glomers/host/compile-error";
import { createUnsupportedError } from "@gossip-glomers/host/unsupported";
import { isRegularFile } from "@gossip-glomers/trace/file-system";
import type { JavaScriptProgram, OtherRuntime } from "../run/program.ts";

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
      if (!isRegularFile(resolve(directory, path))) continue;
      const { line } = locateOffset(text, index);
      throw createUnsupportedError(`${file}:${line} reads "${path}", which virtual time leaves to ${name}.`);
    }
  }
}
