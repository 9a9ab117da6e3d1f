/** Records in the store which rows each program has passed. The record outlives the runs, which `clean` deletes. */
import { readFileSync } from "node:fs";
import { join, relative } from "node:path";
import { CHALLENGE_IDS } from "@gossip-glomers/engine";
import { writeOutputFile } from "../files.ts";

const FILE_NAME = "passed.json";

/** The ids of rows, by the program's path from the store. That path survives a move of the whole folder. */
type PassedRows = ReadonlyMap<string, readonly string[]>;

/** Both paths are absolute. */
export function listPassedRows(store: string, program: string): readonly string[] {
  return readPassedRows(store).get(relative(store, program)) ?? [];
}

/** A later failure does not undo a pass: the node for 3e rightly fails 3d. */
export function recordPassedRows(store: string, program: string, ids: readonly string[]): void {
  const passed = new Set([...listPassedRows(store, program), ...ids]);
  const rows = new Map(readPassedRows(store));
  rows.set(
    relative(store, program),
    CHALLENGE_IDS.filter((id) => passed.has(id)),
  );
  const file = { flag: "--store", path: join(store, FILE_NAME) };
  writeOutputFile(file, `${JSON.stringify(Object.fromEntries(rows))}\n`);
}

/** A missing or damaged file records nothing. */
function readPassedRows(store: string): PassedRows {
  try {
    const entries = Object.entries<unknown>(JSON.parse(readFileSync(join(store, FILE_NAME), "utf8")));
    return new Map(entries.map(([program, ids]) => [program, Array.isArray(ids) ? ids.map(String) : []]));
  } catch {
    return new Map();
  }
}
