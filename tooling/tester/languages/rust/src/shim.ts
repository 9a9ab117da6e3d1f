/**
 * The shim's source location and compiler flags. It is compiled on the user's machine, by their own rustc.
 */
import { join } from "node:path";
import { fileURLToPath } from "node:url";

/** The CLI's `scripts/copy-assets.ts` copies this folder next to its bundle. */
export const SHIM_FOLDER: string = fileURLToPath(new URL("./shim/", import.meta.url));

export const OLDEST_RUST = "1.70";

/** Returns the rustc arguments that compile the shim. */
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
    // The shim needs unwind tables, because stack walks start inside it. Older compilers omit the tables
    // under `panic=abort`.
    "-Cforce-unwind-tables=yes",
    `-Clink-arg=-Wl,${wrapped.join(",")}`,
    "-o",
    output,
  ];
}

/** Returns the rustc arguments that compile the hooks' object file. */
export function listHooksArguments(output: string): string[] {
  return [
    join(SHIM_FOLDER, "hooks.rs"),
    "--crate-name=glomers_hooks",
    "--crate-type=lib",
    "--emit=obj",
    "--edition=2021",
    "--cap-lints=allow",
    "-Copt-level=2",
    "-Ccodegen-units=1",
    "-Cpanic=abort",
    "-Cforce-unwind-tables=yes",
    "-o",
    output,
  ];
}

/** Returns the rustc flags that make a crate call the hooks in `object`. */
export function listHookFlags(object: string): string[] {
  return [
    // Use the ThreadSanitizer pass to replace atomic operations with hook calls. The pass leaves other code
    // alone, because no function is marked for sanitizing.
    "-Cpasses=function(tsan)",
    "-Cllvm-args=-tsan-instrument-func-entry-exit=0",
    // Coverage level 2 instruments basic blocks. Disable pruning to cover every block. Otherwise LLVM skips a
    // block if it can infer the coverage from other blocks.
    "-Cpasses=sancov-module",
    "-Cllvm-args=-sanitizer-coverage-level=2",
    "-Cllvm-args=-sanitizer-coverage-trace-pc",
    "-Cllvm-args=-sanitizer-coverage-prune-blocks=0",
    `-Clink-arg=${object}`,
  ];
}
