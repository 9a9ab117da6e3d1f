/**
 * Compiles the shim with the user's rustc, and tests it. Both results are cached by the shim's source and the compiler.
 * A compiled shim appears atomically and never changes, so concurrent commands need no lock.
 */
import { createHash } from "node:crypto";
import { existsSync, mkdirSync, mkdtempSync, renameSync, rmSync } from "node:fs";
import { join } from "node:path";
import type { TraceEvent } from "@gossip-glomers/history";
import { BuildCache, findCacheFolder } from "../../build-cache.ts";
import { hashFolder } from "../../files.ts";
import { passesSelfTest, type RunSelfTest } from "../../self-test.ts";
import { createUnsupportedError } from "../../unsupported.ts";
import type { RustProgram } from "../program.ts";
import { listShimArguments, SHIM_FOLDER } from "../shim.ts";
import { describeProgram } from "./describe-program.ts";
import { runRustc, type Toolchain } from "./toolchain.ts";

const SELF_TEST_PATH = join(SHIM_FOLDER, "self_test.rs");

/**
 * Returns the path of the compiled shim.
 *
 * @throws {NeedsRealTime} if it does not compile, or does not work
 */
export async function prepareShim(toolchain: Toolchain, run: RunSelfTest<RustProgram>): Promise<string> {
  const { version } = toolchain;
  const shim = await compileShim(toolchain).catch((error: unknown) => {
    throw createUnsupportedError(
      `Virtual time cannot compile its library with Rust ${version} (${summarize(error)}).`,
    );
  });
  const cache = new BuildCache(join(findCacheFolder("rust"), "self-tests"));
  if (await passesSelfTest([shim], () => runSelfTest(toolchain, shim, run), cache)) return shim;
  throw createUnsupportedError(`Virtual time has failed its self-test with Rust ${version}.`);
}

async function compileShim({ folder, description }: Toolchain): Promise<string> {
  const flags = listShimArguments("").filter((argument) => !argument.startsWith(SHIM_FOLDER));
  const inputs = JSON.stringify([description, flags, hashFolder(SHIM_FOLDER)]);
  const key = createHash("sha256").update(inputs).digest("hex").slice(0, 32);
  const path = join(findCacheFolder("rust"), "shims", `${key}.so`);
  if (existsSync(path)) return path;
  await withScratchFolder(async (scratch) => {
    const output = join(scratch, "shim.so");
    await runRustc(listShimArguments(output), folder);
    renameSync(output, path);
  });
  return path;
}

function runSelfTest(
  { folder }: Toolchain,
  shim: string,
  run: RunSelfTest<RustProgram>,
): Promise<readonly TraceEvent[]> {
  return withScratchFolder(async (scratch) => {
    const executable = join(scratch, "self_test");
    await runRustc([SELF_TEST_PATH, "--edition=2021", "--cap-lints=allow", "-o", executable], folder);
    return run(
      describeProgram({ executable, root: scratch, sourcePaths: [] }, shim, [], { directory: scratch }),
    );
  });
}

/** rustc puts its temporary files beside its output, under names that two commands would share. */
async function withScratchFolder<Result>(use: (folder: string) => Promise<Result>): Promise<Result> {
  const parent = join(findCacheFolder("rust"), "shims");
  mkdirSync(parent, { recursive: true });
  const folder = mkdtempSync(join(parent, "partial-"));
  try {
    return await use(folder);
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

function summarize(error: unknown): string {
  const { stderr = "", message = "" } = Object(error);
  return /^error.*/m.exec(String(stderr))?.[0] ?? String(message).split("\n")[0] ?? "";
}
