/**
 * Detects text that a server would print to stdout if it ran as a standalone program. Under `--module`,
 * console output always goes to the log. In the standalone program, the destination depends on import order
 * and library version, so we start that program to find out.
 */
import { existsSync, readFileSync, realpathSync } from "node:fs";
import { dirname, extname, join } from "node:path";
import { InvalidValue } from "@gossip-glomers/engine";
import { displayPath } from "@gossip-glomers/host/files/display-path";
import type { Loader } from "@gossip-glomers/host/runtime";
import { WorkerPool } from "@gossip-glomers/host/worker/worker-pool";
import type { JavaScriptProgram } from "../run/program.ts";
import type { ServerProgram } from "../server/program.ts";
import { startTrial } from "./trial-start.ts";

/**
 * Matches the import that redirects the console to stderr. If this is the program's first import, we skip the
 * trial run.
 */
const EARLY_REDIRECT = /^import\s*["'][^"']*\/console-to-stderr["']/;

/** We inject a `console.log` of this text, to find out where a handler's console output would go. */
const MARKER = "glomers: a line from a running node";

const MAX_QUOTED_CHARS = 60;

const CONSEQUENCE = "Maelstrom ignores a node after such a line. Print with console.error instead.";

interface StrayOutput {
  /** The display path of the program. */
  readonly file: string;
  readonly warning: string;
}

/** Returns null unless the `bin` program next to the server prints anything but messages to stdout. */
export async function findStrayOutput({ uses }: ServerProgram, loader: Loader): Promise<StrayOutput | null> {
  const { path } = loader.located;
  const bin = join(dirname(path), `bin${extname(path)}`);
  if ((uses.printing ?? uses.package) === undefined || !existsSync(bin)) return null;
  const [firstImport = ""] = /^import\b.*/m.exec(readFileSync(bin, "utf8")) ?? [];
  if (EARLY_REDIRECT.test(firstImport)) return null;

  const [line] = await listStrayLines(bin, loader);
  const name = displayPath(bin, loader.options.directory);
  if (line === undefined) return null;
  if (line !== MARKER) {
    const quote = line.length > MAX_QUOTED_CHARS ? `${line.slice(0, MAX_QUOTED_CHARS)}…` : line;
    return { file: name, warning: `${name} prints "${quote}" to stdout as it starts. ${CONSEQUENCE}` };
  }
  if (uses.printing === undefined) return null;
  const { file, line: number, name: method } = uses.printing;
  const warning = `In ${name}, the ${method} at ${file}:${number} prints to stdout. ${CONSEQUENCE}`;
  return { file: name, warning };
}

async function listStrayLines(bin: string, { located, options, workerOptions }: Loader): Promise<string[]> {
  const { args, env = {} } = located.subject;
  const { buildJavaScriptProgram } = await import("../build/build.ts");
  const built = await buildJavaScriptProgram(bin, args, options, null, options.env).catch(
    (error: unknown) => {
      // Ignore errors from building `bin`, because we are testing only the server module.
      if (error instanceof InvalidValue) return null;
      throw error;
    },
  );
  if (built === null || !built.sources.has(realpathSync(located.path))) return [];
  const pool = await WorkerPool.create({ ...workerOptions, program: { ...addMarker(built), env } });
  try {
    const { faults } = await startTrial(pool);
    return faults.flatMap((fault) => ("reason" in fault && isNonMessageFault(fault.fault) ? fault.line : []));
  } finally {
    pool.takeIdleWorker()?.end();
  }
}

function isNonMessageFault(kind: string): boolean {
  return kind === "not-json" || kind === "malformed-message";
}

function addMarker(program: JavaScriptProgram): JavaScriptProgram {
  const [entry, ...others] = program.modules;
  if (entry === undefined) return program;
  const code = `${entry.code}\n;setTimeout(() => console.log("${MARKER}"), 100);`;
  return { ...program, modules: [{ ...entry, code }, ...others] };
}
