/** Makes a guest of a Rust executable. The caller runs Cargo, which it also does for real time. */
import type { RunSelfTest } from "../../self-test.ts";
import type { RustProgram } from "../program.ts";
import { describeProgram, type ProgramPlace, type RustBuild } from "./describe-program.ts";
import { prepareShim } from "./prepare-shim.ts";
import { findToolchain } from "./toolchain.ts";

export { findToolchain, prepareShim };

interface RustBuildOptions extends ProgramPlace {
  readonly runSelfTest: RunSelfTest<RustProgram>;
  readonly notify: (text: string) => void;
}

/**
 * @param folder - that of the program's crate
 * @throws {NeedsRealTime} if this machine, the compiler or the executable does not support the shim
 */
export async function buildRustProgram(
  folder: string,
  build: () => Promise<RustBuild>,
  args: readonly string[],
  options: RustBuildOptions,
): Promise<RustProgram> {
  const toolchain = await findToolchain(folder);
  const [built, shim] = await Promise.allSettled([build(), prepareShim(toolchain, options.runSelfTest)]);
  // An error in the user's code matters more than one of ours.
  if (built.status === "rejected") throw built.reason;
  if (shim.status === "rejected") throw shim.reason;
  const program = describeProgram(built.value, shim.value, args, options);
  if (program.lockHook === null) {
    options.notify(
      "races between two uses of a lock are not tested, as this build does not show where std takes one",
    );
  }
  return program;
}
