import { OptionError } from "@gossip-glomers/engine";
import { readProgramFile } from "@gossip-glomers/host/files/read-sources";

/** @throws {OptionError} if a package.json is not valid JSON. Reporting a missing field instead would mislead. */
export function readManifest(path: string): unknown {
  try {
    return JSON.parse(readProgramFile(path));
  } catch (error) {
    const reason = error instanceof Error ? error.message : error;
    throw new OptionError(`${path} cannot be read: ${reason}. It must be JSON, saved as UTF-8.`);
  }
}
