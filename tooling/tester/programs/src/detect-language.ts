/** Lists the languages that run in virtual time, and detects which one a program is in. */
import { resolve } from "node:path";
import { InvalidValue, type Subject } from "@gossip-glomers/engine";
import { GO } from "@gossip-glomers/go";
import type { Language, Runtime } from "@gossip-glomers/host/runtime";
import { isServerModule, JAVASCRIPT, SERVER } from "@gossip-glomers/javascript";
import { hasJavaScriptNode } from "@gossip-glomers/javascript/package-manifest";
import { PYTHON } from "@gossip-glomers/python";
import { RUST } from "@gossip-glomers/rust";
import { isFolder } from "@gossip-glomers/trace/file-system";

/**
 * Every language except JavaScript, which is the default. We use the first language that recognises a path.
 */
const RUNTIMES: readonly Runtime[] = [PYTHON, GO, RUST];

export const LANGUAGES: readonly Language[] = [...RUNTIMES, JAVASCRIPT];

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
  const runtime = detectByPath(entry);
  if (runtime !== null) return runtime;
  if (JAVASCRIPT.isProgram(entry)) return (await isServerModule(entry)) ? SERVER : JAVASCRIPT;
  throw new InvalidValue(
    "Must be source code in Go, JavaScript, TypeScript, Python or Rust. Any other program runs in real time, with --bin",
  );
}

function detectByPath(path: string): Runtime | null {
  const runtime = RUNTIMES.find((each) => each.isProgram(path)) ?? null;
  // If a folder contains both a crate and a JavaScript node, prefer the JavaScript node.
  return runtime === RUST && isFolder(path) && hasJavaScriptNode(path) ? null : runtime;
}

/** Returns null for `--bin`, whose language does not matter. */
export function findLanguage(
  { kind, file }: Pick<Subject, "kind" | "file">,
  directory: string,
): Language | null {
  return kind === "module" ? detectLanguage(resolve(directory, file)) : null;
}

/**
 * Converts a Python or Rust `--module` to the equivalent `--bin` subject, without building it. Returns
 * other subjects unchanged.
 */
export function toProcess(subject: Subject, directory: string): Subject {
  return findLanguage(subject, directory)?.process?.plan(subject, directory) ?? subject;
}
