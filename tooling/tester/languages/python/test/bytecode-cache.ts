/**
 * The runner writes no bytecode, so each of its processes compiles the runner's source again. The tests start
 * hundreds of them. The tests of building and rebuilding do without this cache, as a user does.
 */
import { execFileSync } from "node:child_process";
import { join } from "node:path";

const CACHE_FOLDER = join(import.meta.dirname, "../node_modules/.cache/bytecode");
const RUNNER_FOLDER = join(import.meta.dirname, "../src/runner");

/**
 * With a cache folder, Python ignores the bytecode of its own installation. So this script also imports the
 * standard modules that the runner and the tests use most, which caches them.
 */
const FILL_CACHE = `
import ast, asyncio, compileall, concurrent.futures.thread, dataclasses, datetime, json, random, sys, uuid
compileall.compile_dir(sys.argv[1], quiet=1)`;

/** Brings the cache up to date, and returns the environment in which the interpreter reads it. */
export function cacheBytecode(interpreter: string): Record<string, string> {
  const env = { PYTHONPYCACHEPREFIX: CACHE_FOLDER };
  execFileSync(interpreter, ["-c", FILL_CACHE, RUNNER_FOLDER], { env });
  return env;
}
