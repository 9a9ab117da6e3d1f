/** Reads `glomers.json`. */

import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { OptionError } from "@gossip-glomers/engine";
import { listEntries } from "@gossip-glomers/host/files/project-files";
import { decodeText, InvalidTextError } from "@gossip-glomers/trace";
import { hideCredentials } from "@gossip-glomers/trace/store";
import { hideSubjectSecrets } from "../hide-subject-secrets.ts";
import { CONFIG_FILE, type Config, type ConfigEntry } from "./config.ts";
import { parseConfig } from "./parse-config.ts";

/** Matches misnamed config files. For example, Notepad appends `.txt`, and Windows ignores case. */
const NEAR_NAME = /^glomers\.json(c|5|\.txt)?$/i;

/**
 * The prefix of the environment variables that hold the credentials from `glomers.json`. All nodes inherit
 * these variables, so the prefix keeps them from overriding a node's own.
 */
const VARIABLE_PREFIX = "CONFIG_";

/**
 * Returns null if the folder has no config. Replaces credentials with references, because reports contain the entries.
 *
 * @throws {OptionError} if the file is unreadable or invalid
 */
export function readConfig(directory: string): Config | null {
  const config = parseConfig(readConfigText(directory));
  if (config === null) return null;
  const parts = new Map<string, ConfigEntry>();
  for (const [key, entry] of config.parts) {
    const options = hideSubjectSecrets(entry.options, (args) =>
      hideCredentials(args, process.env, VARIABLE_PREFIX),
    );
    parts.set(key, { ...entry, options });
  }
  return { ...config, parts };
}

/** Returns the text without a byte order mark. It is empty if there is no file. */
export function readConfigText(directory: string): string {
  const path = join(directory, CONFIG_FILE);
  if (existsSync(path)) return readText(path);
  const misnamed = listEntries(directory).find((entry) => entry.isFile() && NEAR_NAME.test(entry.name));
  if (misnamed === undefined) return "";
  throw new OptionError(`${misnamed.name} is not read. Rename it to ${CONFIG_FILE}.`);
}

function readText(path: string): string {
  try {
    return decodeText(readFileSync(path));
  } catch (error) {
    const advice = error instanceof InvalidTextError ? `; ${error.advice}` : "";
    throw new OptionError(
      `${CONFIG_FILE} cannot be read: ${error instanceof Error ? error.message : error}${advice}`,
    );
  }
}
