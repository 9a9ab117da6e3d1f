/** Passes arguments and environment variables to a Go program, in the layout of C's `argv`. */
import { type GoMemory, WORD_BYTES } from "./go-memory.ts";

/** Go's linker reserves the addresses from 4 KiB to 12 KiB for arguments and environment variables. */
const START_ADDRESS = 4_096;
const AVAILABLE_BYTES = 8_192;

const encoder = new TextEncoder();

/**
 * Writes the argument pointers, then the environment pointers, then the strings. Each pointer list ends with
 * a null pointer.
 *
 * @returns the address of the first list, or null if there is not enough space
 */
export function writeCommandLine(
  memory: GoMemory,
  args: readonly string[],
  environment: Readonly<Record<string, string>>,
): number | null {
  const variables = Object.entries(environment).map(([name, value]) => `${name}=${value}`);
  const entries = [...args, null, ...variables, null];
  let textAddress = START_ADDRESS + entries.length * WORD_BYTES;
  for (const [index, entry] of entries.entries()) {
    if (entry === null) continue;
    const bytes = encoder.encode(`${entry}\0`);
    if (textAddress + bytes.length > START_ADDRESS + AVAILABLE_BYTES) return null;
    memory.bytes.set(bytes, textAddress);
    memory.writeInt64(START_ADDRESS + index * WORD_BYTES, textAddress);
    textAddress += bytes.length;
  }
  return START_ADDRESS;
}
