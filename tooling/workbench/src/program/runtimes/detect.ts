/** The one place that asks in which language a program is. */
import { resolve } from "node:path";
import type { Subject } from "@gossip-glomers/engine";
import { isGoProgram, isJavaScriptProgram, isPythonProgram } from "@gossip-glomers/guests/node";
import { isRustProgram } from "../cargo/find-binary.ts";
import { statIfPresent } from "../files/stat.ts";
import { GO } from "./go.ts";
import { JAVASCRIPT } from "./javascript.ts";
import { PYTHON } from "./python.ts";
import type { Language, Runtime } from "./runtime.ts";
import { RUST } from "./rust.ts";
import { SERVER } from "./server.ts";

export const LANGUAGES: readonly Language[] = [PYTHON, RUST, GO, JAVASCRIPT];

/**
 * Judges by names and shebangs, and takes anything unknown for JavaScript.
 *
 * @param path - absolute. It need not exist yet.
 */
export function detectLanguage(path: string): Language {
  return detectByPath(path) ?? JAVASCRIPT;
}

/**
 * Only its exports tell a server from a JavaScript program, so this may parse the file.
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

/** Returns a guest that is a real process as `--bin` names it, and any other subject as it is. It builds nothing. */
export function toProcess(subject: Subject, directory: string): Subject {
  return findLanguage(subject, directory)?.process?.plan(subject, directory) ?? subject;
}
