/**
 * Compiles the shim and the hooks with the user's rustc, and tests them. Results are cached, keyed by source
 * code and compiler. Each compiled file is created atomically and never changes, so concurrent commands need
 * no lock.
 *
 * The hooks depend on two LLVM passes that Rust does not officially support, so they have their own
 * self-test. A compiler that fails only that test still gets virtual time, without the hooks.
 */
import { hash } from "node:crypto";
import { mkdirSync, mkdtempDisposableSync, readFileSync, renameSync } from "node:fs";
import { join } from "node:path";
import { BuildCache, findCacheFolder, isCached } from "@gossip-glomers/host/build/build-cache";
import { hashFolder } from "@gossip-glomers/host/files/read-sources";
import { passesSelfTest, type RunSelfTest } from "@gossip-glomers/host/self-test";
import { createUnsupportedError } from "@gossip-glomers/host/unsupported";
import type { TraceEvent } from "@gossip-glomers/trace";
import type { RustProgram } from "../program.ts";
import { listHookFlags, listHooksArguments, listShimArguments, SHIM_FOLDER } from "../shim.ts";
import { describeProgram } from "./describe-program.ts";
import { callsBlockHook } from "./examine-executable.ts";
import { runRustc, type Toolchain } from "./toolchain.ts";

const SELF_TEST_PATH = join(SHIM_FOLDER, "self_test.rs");

export interface PreparedShim {
  readonly path: string;
  /** Whether the hooks work with this compiler. Rust gives no stability guarantee for them. */
  readonly supportsHooks: boolean;
}

/** Returns the rustc flags that add the hooks to a crate, or null if the hooks do not compile. */
export function prepareHooks(toolchain: Toolchain): Promise<readonly string[] | null> {
  return compile(toolchain, listHooksArguments, "o").then(listHookFlags, () => null);
}

/** Compiles the shim and returns its path, without running the self-test. */
export function compileShim(toolchain: Toolchain): Promise<string> {
  return compile(toolchain, listShimArguments, "so");
}

/** @throws {NeedsRealTime} if the shim does not compile, or does not work */
export async function prepareShim(
  toolchain: Toolchain,
  run: RunSelfTest<RustProgram>,
): Promise<PreparedShim> {
  const { version } = toolchain;
  const path = await compileShim(toolchain).catch((error: unknown) => {
    throw createUnsupportedError(
      `Virtual time cannot compile its library with Rust ${version} (${summarize(error)}).`,
    );
  });
  const cache = new BuildCache(join(findCacheFolder("rust"), "self-tests"));
  const passesWith = (hookFlags: readonly string[] | null): Promise<boolean> =>
    passesSelfTest([path, hookFlags], () => runSelfTest(toolchain, path, hookFlags, run), cache);
  const hookFlags = await prepareHooks(toolchain);
  if (hookFlags !== null && (await passesWith(hookFlags))) return { path, supportsHooks: true };
  if (await passesWith(null)) return { path, supportsHooks: false };
  throw createUnsupportedError(`Virtual time has failed its self-test with Rust ${version}.`);
}

async function compile(
  { folder, description }: Toolchain,
  listArguments: (output: string) => string[],
  extension: string,
): Promise<string> {
  const flags = listArguments("").filter((argument) => !argument.startsWith(SHIM_FOLDER));
  const inputs = JSON.stringify([description, flags, hashFolder(SHIM_FOLDER)]);
  const key = hash("sha256", inputs).slice(0, 32);
  const path = join(findCacheFolder("rust"), "shims", `${key}.${extension}`);
  if (isCached(path)) return path;
  await withScratchFolder(async (scratch) => {
    const output = join(scratch, `shim.${extension}`);
    await runRustc(listArguments(output), folder);
    renameSync(output, path);
  });
  return path;
}

function runSelfTest(
  { folder }: Toolchain,
  shim: string,
  hookFlags: readonly string[] | null,
  run: RunSelfTest<RustProgram>,
): Promise<readonly TraceEvent[]> {
  return withScratchFolder(async (scratch) => {
    const executable = join(scratch, "self_test");
    const flags = hookFlags === null ? [] : [...hookFlags, "--cfg=has_hooks"];
    await runRustc(
      [SELF_TEST_PATH, "--edition=2021", "--cap-lints=allow", ...flags, "-o", executable],
      folder,
    );
    if (hookFlags !== null && !callsBlockHook(readFileSync(executable)))
      throw new Error("the compiler has put no hook into the basic blocks");
    return run(
      describeProgram({ executable, root: scratch, sourcePaths: [] }, shim, [], { directory: scratch }),
    );
  });
}

/**
 * Provides a private output folder, because rustc's temporary files would collide between concurrent
 * commands.
 */
async function withScratchFolder<Result>(use: (folder: string) => Promise<Result>): Promise<Result> {
  const parent = join(findCacheFolder("rust"), "shims");
  mkdirSync(parent, { recursive: true });
  using folder = mkdtempDisposableSync(join(parent, "partial-"));
  return await use(folder.path);
}

function summarize(error: unknown): string {
  const { stderr = "", message = "" } = Object(error);
  return /^error.*/m.exec(String(stderr))?.[0] ?? String(message).split("\n")[0] ?? "";
}
