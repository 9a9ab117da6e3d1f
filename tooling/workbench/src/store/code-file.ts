/**
 * Writes and reads `code.json` in a run's folder. This optional file holds the recorded code for the run's
 * findings.
 */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { isRunCode } from "@gossip-glomers/engine/stored";
import type { RunCode } from "@gossip-glomers/history";

const CODE_FILE = "code.json";

export function writeCodeFile(folder: string, code: RunCode): void {
  try {
    writeFileSync(join(folder, CODE_FILE), `${JSON.stringify(code)}\n`);
  } catch {
    // Ignore write errors, such as a full disk, so that the run still gets its verdict.
  }
}

/** Drops the `call-always-fails` fact that earlier releases stored, so that their listings still open. */
function omitRetiredFacts(key: string, value: unknown): unknown {
  if (key !== "facts" || !Array.isArray(value)) return value;
  return value.filter((fact: unknown) => Object(fact).kind !== "call-always-fails");
}

/** Returns null if the file is missing or malformed. */
export function readCodeFile(folder: string): RunCode | null {
  try {
    const code: unknown = JSON.parse(readFileSync(join(folder, CODE_FILE), "utf8"), omitRetiredFacts);
    return isRunCode(code) ? code : null;
  } catch {
    return null;
  }
}
