/** Keeps the persistent state in a journal, which the library syncs before the node's next message leaves. */
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import type { Node } from "@gossip-glomers/protocol";
import type { Change, Storage } from "./state.ts";

export function openStorage(node: Node): Storage {
  const journal = node.openJournal<Change>("raft");
  let recovered = journal.recover();
  if (recovered.length === 0) {
    recovered = readUnversionedLog();
    for (const change of recovered) journal.append(change);
  }
  return { recovered, save: (change) => journal.append(change) };
}

/** Reads the file in which glomers 0.5.0's example saved one change per line, if there is one. */
function readUnversionedLog(): Change[] {
  const directory = process.env.GLOMERS_DATA_DIR;
  if (!directory) return [];
  const path = join(directory, "raft.jsonl");
  if (!existsSync(path)) return [];
  // Whatever follows the last newline is a torn write, on which no other node relies.
  const lines = readFileSync(path, "utf8").split("\n").slice(0, -1);
  return lines.map((line, index): Change => {
    try {
      return JSON.parse(line);
    } catch (cause) {
      throw new Error(`${path} is damaged in line ${index + 1}. Restore the file.`, { cause });
    }
  });
}
