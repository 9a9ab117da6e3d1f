/**
 * Writes and reads `code.json` in a run's folder. This optional file holds the recorded code for the run's
 * findings.
 */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { CODE_FILE, parseRunCode } from "@gossip-glomers/engine/stored";
import type { RunCode } from "@gossip-glomers/trace";

export function writeCodeFile(folder: string, code: RunCode): void {
  try {
    writeFileSync(join(folder, CODE_FILE), `${JSON.stringify(code)}\n`);
  } catch {
    // Ignore write errors, such as a full disk, so that the run still gets its verdict.
  }
}

/** Returns null if the file is missing or malformed. */
export function readRecordedCode(folder: string): RunCode | null {
  try {
    return parseRunCode(readFileSync(join(folder, CODE_FILE), "utf8"));
  } catch {
    return null;
  }
}
