/** Checks that the shim can control an executable, and whether it has the hooks. */
import { basename } from "node:path";
import { createUnsupportedError } from "../../unsupported.ts";
import { Elf, isElfForX86 } from "./elf.ts";

const GLIBC_LOADER = "ld-linux-x86-64.so.2";

/** These crates read the processor's own counter. The shim sees every system call, but would not see that clock. */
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

/** The hooks look up this function of the shim, so even a stripped executable has its name. */
export function hasHooks(file: Buffer): boolean {
  return file.includes("glomers_attach_hooks");
}

/** The linker keeps the hook only if some code calls it. */
export function callsBlockHook(file: Buffer): boolean {
  return new Elf(file).hasSymbol("__sanitizer_cov_trace_pc");
}

/** Both of Rust's schemes of mangling write each name of a path after its length. */
function mangle(name: string): string {
  return `${name.length}${name}`;
}
