/** Checks that the shim can control an executable, and finds the symbols with which it sees locks. */
import { basename } from "node:path";
import { createUnsupportedError } from "../../unsupported.ts";
import type { LockHook } from "../program.ts";
import { Elf, isElfForX86 } from "./elf.ts";

const GLIBC_LOADER = "ld-linux-x86-64.so.2";

/** These crates read the processor's own counter. The shim sees every system call, but would not see that clock. */
const REAL_CLOCK_CRATES = ["quanta", "minstant", "fastant"];

/**
 * Returns null if the executable has no hook for locks.
 *
 * @throws {NeedsRealTime}
 */
export function examineExecutable(file: Buffer): LockHook | null {
  if (!isElfForX86(file))
    throw createUnsupportedError("Virtual time runs only an executable for x86-64 Linux.");
  const elf = new Elf(file);
  const { interpreter } = elf;
  if (interpreter === null || basename(interpreter) !== GLIBC_LOADER) {
    const found = interpreter === null ? "is static" : `uses ${basename(interpreter)}`;
    throw createUnsupportedError(`Virtual time needs an executable that loads glibc, and this one ${found}.`);
  }
  const crate = REAL_CLOCK_CRATES.find((name) => elf.hasSymbol(mangle(name)));
  if (crate !== undefined)
    throw createUnsupportedError(`The program uses the crate ${crate}, whose clock bypasses virtual time.`);
  return findLockHook(elf);
}

function findLockHook(elf: Elf): LockHook | null {
  const panicCount = elf.findSymbol(mangle("panic_count", "GLOBAL_PANIC_COUNT"));
  const slowPath = elf.findSymbol(mangle("panic_count", "is_zero_slow_path"));
  if (panicCount === null || slowPath === null) return null;
  // The shim replaces the pointer through which the function is called. A direct call has none.
  return elf.hasPointerTo(slowPath) ? { panicCount, slowPath } : null;
}

/** Both of Rust's schemes of mangling write each name of a path after its length. */
function mangle(...names: readonly string[]): string {
  return names.map((name) => `${name.length}${name}`).join("");
}
