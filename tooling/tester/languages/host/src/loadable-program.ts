/**
 * A guest is a program that runs in virtual time. It can be Go, JavaScript, Python, Rust, or a module that
 * exports `server`. Every guest is prepared in two steps:
 *
 * 1. Its builder runs once per command, in the main thread, and may use files and child processes.
 * 2. `worker/load-program.ts` runs in each worker thread, and gets a structured clone of the build's result.
 */
import { extname } from "node:path";
import { InvalidValue } from "@gossip-glomers/engine/data";
import { readHead } from "@gossip-glomers/trace/file-system";
import type { GoProgram } from "./go/run/go-instance.ts";
import type { MainModule } from "./javascript/build/node-resolver.ts";
import type { JavaScriptProgram, OtherRuntime } from "./javascript/run/program.ts";
import type { PythonProgram } from "./python/program.ts";
import type { RustProgram } from "./rust/program.ts";
import type { IsolatedServer } from "./server/build-isolated.ts";
import type { ServerProgram } from "./server/program.ts";

/**
 * A built program. It must survive `structuredClone`: plain data, typed arrays and a `WebAssembly.Module` do,
 * functions and instances of classes do not.
 */
export type LoadableProgram =
  ({ readonly language: "go" } & GoProgram) | JavaScriptProgram | PythonProgram | RustProgram | ServerProgram;

export interface ModuleBuildOptions {
  /** The user's working directory. Source locations are relative to it. */
  readonly directory: string;
  /** The variables of `--env`. */
  readonly env?: Readonly<Record<string, string>>;
  /** Shows the user a notice, which may quote their code. */
  readonly notify: (text: string) => void;
  /** Tells the user that a slow build is still running. */
  readonly showProgress?: (text: string) => void;
}

/** How many leading bytes to read to find a file's shebang, or to recognise a binary. */
const HEAD_BYTES = 200;

/**
 * Builds a Go guest. Like the other builders, it imports its implementation lazily.
 *
 * @param path - the absolute path of a file, or of the folder of a Go package
 * @param args - the arguments after `--`
 * @throws {InvalidValue} with the reason and a remedy, if the program cannot be built
 */
export async function buildGoGuest(
  path: string,
  args: readonly string[],
  options: ModuleBuildOptions,
  signal?: AbortSignal,
): Promise<LoadableProgram> {
  const { buildGoProgram } = await import("./go/build/build.ts");
  const { createInstrumenter } = await import("./go/instrumenter.ts");
  const instrumenter = createInstrumenter(options.notify);
  const { notices, ...program } = await buildGoProgram(path, args, instrumenter, options.directory, signal);
  for (const notice of notices) options.notify(notice);
  return { language: "go", ...program };
}

export async function buildJavaScriptGuest(
  path: string,
  args: readonly string[],
  options: ModuleBuildOptions,
  otherRuntime: OtherRuntime | null,
): Promise<JavaScriptProgram> {
  const { buildJavaScriptProgram } = await import("./javascript/build/build.ts");
  return buildJavaScriptProgram(path, args, options, otherRuntime, options.env);
}

/** Returns the contents of a JavaScript program's own files, even if it does not build. */
export async function readJavaScriptFiles(entry: string): Promise<readonly string[]> {
  const { readAuthorsFiles } = await import("./javascript/build/authors-files.ts");
  return readAuthorsFiles(entry);
}

export async function buildPythonGuest(
  path: string,
  args: readonly string[],
  options: ModuleBuildOptions,
): Promise<PythonProgram> {
  const { buildPythonProgram } = await import("./python/build/build.ts");
  return buildPythonProgram(path, args, options);
}

export async function buildServerGuest(
  path: string,
  args: readonly string[],
  options: ModuleBuildOptions,
): Promise<ServerProgram> {
  const { buildServerProgram } = await import("./server/build-server.ts");
  return buildServerProgram(path, args, options);
}

/** Builds a `server` module as a standalone program, so that each node has its own globals. */
export async function buildIsolatedServerGuest(
  server: IsolatedServer,
  options: ModuleBuildOptions,
): Promise<JavaScriptProgram> {
  const { buildIsolatedServer } = await import("./server/build-isolated.ts");
  return buildIsolatedServer(server, options);
}

/** Returns the file that an import of the package in this folder would load, or null if `exports` has none. */
export async function findMainModule(folder: string): Promise<MainModule | null> {
  const { resolveMainModule } = await import("./javascript/build/node-resolver.ts");
  return resolveMainModule(folder);
}

/** Imported lazily, because only Python runs need it. */
export function loadPythonSelfTest(): Promise<typeof import("./python/build/self-test.ts")> {
  return import("./python/build/self-test.ts");
}

/** Imported lazily, because only Rust runs need it. */
export function loadRustBuild(): Promise<typeof import("./rust/build/build.ts")> {
  return import("./rust/build/build.ts");
}

/**
 * Whether the file is a plain program, as opposed to a module that exports a server.
 * @throws {InvalidValue} if it is neither JavaScript nor TypeScript
 */
export async function isJavaScriptProgram(path: string): Promise<boolean> {
  if (!mayBeJavaScript(path)) {
    throw new InvalidValue(
      "Must be source code in Go, JavaScript, TypeScript, Python or Rust. Any other program runs in real time, with --bin",
    );
  }
  const { exportsServer } = await import("./javascript/build/exports-server.ts");
  return !(await exportsServer(path));
}

/**
 * Checks the extension, and then the shebang. A text file with neither counts as JavaScript, because Node can
 * import it.
 */
export function mayBeJavaScript(path: string): boolean {
  if (/\.[cm]?[jt]sx?$/.test(path)) return true;
  const head = readHead(path, HEAD_BYTES);
  if (head.startsWith("#!")) return /^.*\b(node|tsx|deno|bun)\b/.test(head);
  return extname(path) === "" && !head.includes("\0");
}
