import { readFileSync } from "node:fs";
import { InvalidValue } from "@gossip-glomers/engine/data";
import { decodeText, InvalidTextError } from "@gossip-glomers/trace";

/**
 * Reads the text file that an option such as `--script` names.
 *
 * @throws {InvalidValue} if the file cannot be read
 */
export function readInputFile(path: string): string {
  try {
    return decodeText(readFileSync(path));
  } catch (error) {
    if (error instanceof InvalidTextError)
      throw new InvalidValue(`Must be a text file, but ${error.message}; ${error.advice}`);
    throw new InvalidValue(`Must be a readable file, but ${error instanceof Error ? error.message : path}`);
  }
}
