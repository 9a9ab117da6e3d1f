/** Keeps the persistent state in a journal, which the library syncs before the node's next message leaves. */
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import type { Node } from "@gossip-glomers/protocol";
import type { Change, Storage } from "./state.ts";

export function openStorage(node: Node): Storage {
  const journal = node.openJournal<Change>("raft");
  let recovered = journal.recover();
  if (recovered.length === 0) {
    recovered = readUnversionedLog(node);
    // Import in one atomic step, because the old file is ignored once the journal has a record.
    if (recovered.length > 0) journal.replace(recovered);
  }
  return { recovered, save: (change) => journal.append(change) };
}

/** Reads the file in which glomers 0.5.0's example saved one change per line, if there is one. */
function readUnversionedLog(node: Node): Change[] {
  const directory = process.env.GLOMERS_DATA_DIR;
  if (!directory) return [];
  const path = join(directory, "raft.jsonl");
  if (!existsSync(path)) return [];
  const lines = readFileSync(path, "utf8").split("\n");
  // Whatever follows the last newline is a torn write, on which no other node relies.
  if (lines.pop() !== "") node.log.warn(`Ignored the last line of ${path}, which is incomplete.`);
  return lines.map((line, index): Change => {
    try {
      return JSON.parse(line);
    } catch (cause) {
      throw new Error(`${path} is damaged in line ${index + 1}. Restore the file.`, { cause });
    }
  });
}
