/** All language detection for guests goes through this module. */
import { resolve } from "node:path";
import type { Subject } from "@gossip-glomers/engine";
import { isGoProgram, isJavaScriptProgram, isPythonProgram } from "@gossip-glomers/host/node";
import { statIfPresent } from "@gossip-glomers/trace/file-system";
import { isRustProgram } from "../cargo/find-binary.ts";
import { GO } from "./go.ts";
import { JAVASCRIPT } from "./javascript.ts";
import { PYTHON } from "./python.ts";
import type { Language, Runtime } from "./runtime.ts";
import { RUST } from "./rust.ts";
import { SERVER } from "./server.ts";

export const LANGUAGES: readonly Language[] = [PYTHON, RUST, GO, JAVASCRIPT];

/**
 * Detects the language from file names and shebangs. Defaults to JavaScript.
 *
 * @param path - absolute. It need not exist yet.
 */
export function detectLanguage(path: string): Language {
  return detectByPath(path) ?? JAVASCRIPT;
}

/**
 * May parse the file, because only the exports distinguish a server module from a JavaScript program.
 *
 * @param entry - the absolute path of a file, or of a Go package
 * @throws {InvalidValue} if it is in none of the languages, or is JavaScript with a syntax error
 */
export async function detectRuntime(entry: string): Promise<Runtime> {
  return detectByPath(entry) ?? ((await isJavaScriptProgram(entry)) ? JAVASCRIPT : SERVER);
}

function detectByPath(path: string): Runtime | null {
  const stats = statIfPresent(path);
  if (isRustProgram(path)) return RUST;
  if (stats !== undefined && isGoProgram(path)) return GO;
  return stats?.isDirectory() !== true && isPythonProgram(path) ? PYTHON : null;
}

/** Returns null for `--bin`, whose language does not matter. */
export function findLanguage(
  { kind, file }: Pick<Subject, "kind" | "file">,
  directory: string,
): Language | null {
  return kind === "module" ? detectLanguage(resolve(directory, file)) : null;
}

/**
 * Converts a Python or Rust guest to the equivalent `--bin` subject, without building it. Returns other
 * subjects unchanged.
 */
export function toProcess(subject: Subject, directory: string): Subject {
  return findLanguage(subject, directory)?.process?.plan(subject, directory) ?? subject;
}
