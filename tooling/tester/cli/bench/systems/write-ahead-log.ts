/** Durable state for the systems in this folder: a file with one line of JSON per change. */
import { appendFileSync, closeSync, fsyncSync, ftruncateSync, openSync, readFileSync } from "node:fs";
import { join } from "node:path";

/** Replays the saved changes through `apply`. Returns a function that syncs a new change, and then applies it. */
export function openLog<Change>(name: string, apply: (change: Change) => void): (change: Change) => void {
  const folder = process.env.GLOMERS_DATA_DIR;
  if (folder === undefined) throw new Error("GLOMERS_DATA_DIR is not set. Run this program with glomers.");
  const path = join(folder, `${name}.jsonl`);
  const file = openSync(path, "a");
  const content = readFileSync(path);

  // Discard a torn last line. Sync the rest, because after a kill it may exist only in the page cache.
  ftruncateSync(file, content.lastIndexOf("\n") + 1);
  fsyncSync(file);
  const directory = openSync(folder, "r");
  fsyncSync(directory);
  closeSync(directory);

  const lines = content.toString("utf8").split("\n").slice(0, -1);
  for (const line of lines) apply(JSON.parse(line));

  return (change) => {
    appendFileSync(file, `${JSON.stringify(change)}\n`);
    fsyncSync(file);
    apply(change);
  };
}
