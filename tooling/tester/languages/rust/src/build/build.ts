/**
 * Prepares a Rust executable to run in virtual time. The caller is responsible for running Cargo, in both
 * virtual and real time.
 */
import type { RunSelfTest } from "@gossip-glomers/host/self-test";
import type { RustProgram } from "../program.ts";
import { describeProgram, type ProgramPlace, type RustBuild } from "./describe-program.ts";
import { prepareHooks, prepareShim } from "./prepare-shim.ts";
import { findToolchain } from "./toolchain.ts";

export { findToolchain, prepareShim };

interface RustBuildOptions extends ProgramPlace {
  readonly runSelfTest: RunSelfTest<RustProgram>;
  readonly notify: (text: string) => void;
}

/**
 * @param folder - the folder of the program's crate
 * @param build - builds the workspace's crates with `hookFlags`, and retries without the flags on failure
 * @throws {NeedsRealTime} if this machine, the compiler or the executable does not support the shim
 */
export async function buildRustProgram(
  folder: string,
  build: (hookFlags: readonly string[] | null) => Promise<RustBuild>,
  args: readonly string[],
  options: RustBuildOptions,
): Promise<RustProgram> {
  const toolchain = await findToolchain(folder);
  const hookFlags = await prepareHooks(toolchain);
  // Build with the hooks while their self-test is still running, because it nearly always passes.
  const [built, shim] = await Promise.allSettled([
    build(hookFlags),
    prepareShim(toolchain, options.runSelfTest),
  ]);
  // Report an error in the user's code before any shim error.
  if (built.status === "rejected") throw built.reason;
  if (shim.status === "rejected") throw shim.reason;
  const isUsable = hookFlags === null || shim.value.supportsHooks;
  const program = describeProgram(isUsable ? built.value : await build(null), shim.value.path, args, options);
  if (!program.hasHooks) {
    options.notify(
      `races at locks and atomics are not tested, and no executed lines are listed, as the program does not build with our hooks under Rust ${toolchain.version}`,
    );
  }
  return program;
}
