/** Says where the shim's source is, and how to compile it. It is compiled on the user's machine, by their own rustc. */
import { join } from "node:path";
import { fileURLToPath } from "node:url";

/** The build copies the folder beside this file. */
export const SHIM_FOLDER: string = fileURLToPath(new URL("./shim/", import.meta.url));

export const OLDEST_RUST = "1.70";

/** Returns the arguments of rustc. */
export function listShimArguments(output: string): string[] {
  const wrapped = ["_Unwind_Backtrace", "_Unwind_GetIP", "_Unwind_GetCFA"].map((name) => `--wrap=${name}`);
  return [
    join(SHIM_FOLDER, "lib.rs"),
    "--crate-name=glomers_shim",
    "--crate-type=cdylib",
    "--edition=2021",
    "--cap-lints=allow",
    "-Copt-level=2",
    "-Cpanic=abort",
    // A walk of the stack begins in the shim. Older compilers leave out the tables if a panic aborts.
    "-Cforce-unwind-tables=yes",
    `-Clink-arg=-Wl,${wrapped.join(",")}`,
    "-o",
    output,
  ];
}
