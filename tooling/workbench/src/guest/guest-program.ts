/**
 * The languages whose programs run as guests, in virtual time. Each has two steps:
 *
 * 1. `buildGuestProgram` runs once per command, in the main thread, and may use files and child processes.
 * 2. `load-program.ts` runs in each worker thread, and gets a structured clone of the build's result.
 */
import { extname } from "node:path";
import { InvalidValue } from "@gossip-glomers/engine";
import { escapeControls } from "@gossip-glomers/report/terminal";
import type { GoProgram } from "@gossip-glomers/simulator";
import type { JavaScriptProgram } from "@gossip-glomers/simulator/javascript";
import { readHead } from "../files.ts";
import { isGoProgram } from "../go/target.ts";

/**
 * A built program. It must survive `structuredClone`: plain data, typed arrays and a `WebAssembly.Module` do,
 * functions and instances of classes do not.
 */
export type GuestProgram = ({ readonly language: "go" } & GoProgram) | JavaScriptProgram;

/** Enough of a file for its shebang, or to see that it is an executable. */
const HEAD_BYTES = 200;

/** After this long without output, a person at the terminal may think that the command hangs. */
const SLOW_BUILD_MS = 5_000;

/**
 * Builds the program at `path`. Returns null for a JavaScript or TypeScript module that exports a server:
 * such a module is imported as it is, and does not run as a guest.
 *
 * @param path - the absolute path of a file, or of the folder of a Go package
 * @param args - the arguments after `--`
 * @throws {InvalidValue} with the reason and a remedy, if the program cannot be built
 */
export async function buildGuestProgram(path: string, args: readonly string[]): Promise<GuestProgram | null> {
  if (isGoProgram(path)) return buildGo(path, args);
  if (!(await isJavaScriptProgram(path))) return null;
  const { buildJavaScriptProgram } = await import("../javascript/build.ts");
  return buildJavaScriptProgram(path, args);
}

async function buildGo(path: string, args: readonly string[]): Promise<GuestProgram> {
  const { buildGoProgram } = await import("../go/build.ts");
  const { createInstrumenter } = await import("../go/instrumenter.ts");
  const slowBuildTimer = setTimeout(() => {
    if (process.stderr.isTTY)
      printNotice("still building; the first build also compiles Go's standard library");
  }, SLOW_BUILD_MS);
  try {
    return { language: "go", ...(await buildGoProgram(path, args, createInstrumenter(printNotice))) };
  } finally {
    clearTimeout(slowBuildTimer);
  }
}

function printNotice(text: string): void {
  process.stderr.write(`note: ${escapeControls(text)}\n`);
}

/**
 * Whether the file is a plain program, as opposed to a module that exports a server.
 * @throws {InvalidValue} if it is neither JavaScript nor TypeScript
 */
export async function isJavaScriptProgram(path: string): Promise<boolean> {
  if (!mayBeJavaScript(path)) {
    throw new InvalidValue(
      "Must be source code in Go, JavaScript or TypeScript. Any other program runs in real time, with --bin",
    );
  }
  const { exportsServer } = await import("../javascript/exports-server.ts");
  return !(await exportsServer(path));
}

/** Judges by the extension, or else by the shebang. Node also imports a text file that has neither. */
export function mayBeJavaScript(path: string): boolean {
  if (/\.[cm]?[jt]sx?$/.test(path)) return true;
  const head = readHead(path, HEAD_BYTES);
  if (head.startsWith("#!")) return /^.*\b(node|tsx|deno|bun)\b/.test(head);
  return extname(path) === "" && !head.includes("\0");
}
