/**
 * Checks whether our shim can run a Rust executable in virtual time, and whether the executable contains our
 * hooks.
 */
import { basename } from "node:path";
import { createUnsupportedError } from "@gossip-glomers/host/unsupported";
import { Elf, isElfForX86 } from "./elf.ts";

const GLIBC_LOADER = "ld-linux-x86-64.so.2";

/**
 * These crates read the CPU's timestamp counter, which bypasses the system calls that the shim intercepts.
 */
const REAL_CLOCK_CRATES = ["quanta", "minstant", "fastant"];

/** @throws {NeedsRealTime} */
export function assertControllable(file: Buffer): void {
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
}

/**
 * The hooks look up a shim function by name, so we search for that name. Even a stripped executable contains
 * the string.
 */
export function hasHooks(file: Buffer): boolean {
  return file.includes("glomers_attach_hooks");
}

/** Checking for the symbol is enough, because the linker removes the hook if nothing calls it. */
export function callsBlockHook(file: Buffer): boolean {
  return new Elf(file).hasSymbol("__sanitizer_cov_trace_pc");
}

/** Prefixes a name with its length, as both Rust mangling schemes do. */
function mangle(name: string): string {
  return `${name.length}${name}`;
}
