/** Measures the disk space that the runs of a store take. */
import { existsSync, readdirSync, statSync } from "node:fs";
import { basename, join } from "node:path";
import { findRuns } from "@gossip-glomers/trace/store";

/** `test` suggests `clean` once the store has reached this size. */
const LARGE_STORE_BYTES = 1e9;

export interface RunSize {
  readonly directory: string;
  readonly bytes: number;
}

/** Lists our runs, oldest first. Maelstrom's runs are left out, so that `clean` never deletes them. */
export function listRunSizes(store: string): readonly RunSize[] {
  if (!existsSync(store)) return [];
  return findRuns(store)
    .filter((directory) => existsSync(join(directory, "run.json")))
    .sort((a, b) => basename(a).localeCompare(basename(b)))
    .map((directory) => ({ directory, bytes: measureDirectory(directory) }));
}

export function measureDirectory(directory: string): number {
  let bytes = 0;
  for (const entry of readdirSync(directory, { withFileTypes: true })) {
    const path = join(directory, entry.name);
    if (entry.isDirectory()) bytes += measureDirectory(path);
    else if (entry.isFile()) bytes += statSync(path).size;
  }
  return bytes;
}

export function sumBytes(runs: readonly RunSize[]): number {
  return runs.reduce((sum, { bytes }) => sum + bytes, 0);
}

/** Formats a size as `1.2 GB` or `340 MB`. */
export function formatBytes(bytes: number): string {
  if (bytes >= 1e9) return `${(bytes / 1e9).toFixed(1)} GB`;
  return `${(bytes / 1e6).toFixed(bytes < 1e7 ? 1 : 0)} MB`;
}

/** Returns a note for the user if the store is large, and null otherwise. */
export function warnOfLargeStore(store: string, displayName: string): string | null {
  const runs = listRunSizes(store);
  const bytes = sumBytes(runs);
  if (bytes < LARGE_STORE_BYTES) return null;
  return `note: ${displayName} contains ${runs.length} runs, ${formatBytes(bytes)}; to delete old ones, use glomers clean`;
}
