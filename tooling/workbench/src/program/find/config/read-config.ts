/** Reads `glomers.json`. Accepts UTF-8 and UTF-16, because editors and PowerShell may save either. */
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { OptionError } from "@gossip-glomers/engine";
import { listEntries } from "../../files/project-files.ts";
import { CONFIG_FILE, type Config } from "./config.ts";
import { parseConfig } from "./parse-config.ts";

/** Matches misnamed config files. For example, Notepad appends `.txt`, and Windows ignores case. */
const NEAR_NAME = /^glomers\.json(c|5|\.txt)?$/i;

/**
 * Returns null if the folder has no config.
 *
 * @throws {OptionError} if the file is unreadable or invalid
 */
export function readConfig(directory: string): Config | null {
  return parseConfig(readConfigText(directory));
}

/** Returns the text without a byte order mark. It is empty if there is no file. */
export function readConfigText(directory: string): string {
  const path = join(directory, CONFIG_FILE);
  if (existsSync(path)) return decodeText(readBytes(path));
  const misnamed = listEntries(directory).find((entry) => entry.isFile() && NEAR_NAME.test(entry.name));
  if (misnamed === undefined) return "";
  throw new OptionError(`${misnamed.name} is not read. Rename it to ${CONFIG_FILE}.`);
}

function readBytes(path: string): Uint8Array {
  try {
    return readFileSync(path);
  } catch (error) {
    throw new OptionError(`${CONFIG_FILE} cannot be read: ${error instanceof Error ? error.message : error}`);
  }
}

function decodeText(bytes: Uint8Array): string {
  try {
    const text = new TextDecoder(detectEncoding(bytes), { fatal: true }).decode(bytes);
    // Reject UTF-32, which decodes as UTF-16 with zeros between the characters.
    if (!text.includes("\0")) return text;
  } catch {
    // The file uses an unknown code page. Report that below.
  }
  throw new OptionError(`${CONFIG_FILE} is neither UTF-8 nor UTF-16. Save it as UTF-8.`);
}

/**
 * Detects the encoding from the first two bytes. The file starts with either a byte order mark or an ASCII
 * character, which in UTF-16 contains a zero byte (RFC 4627, section 3).
 */
function detectEncoding([first, second]: Uint8Array): string {
  if (first === 0xff || second === 0) return "utf-16le";
  return first === 0xfe || first === 0 ? "utf-16be" : "utf-8";
}
