/**
 * Shows the machine's files to an isolated server. The node's disk copies a file before it changes it, so the
 * originals are only ever read.
 *
 * Each file has two paths: its real one, and one below `MACHINE_ROOT`, where the server's modules appear.
 */
import { closeSync, openSync, readdirSync, readSync, statSync } from "node:fs";
import { posix } from "node:path";
import type { MachineView } from "@gossip-glomers/host/simulation/machine-view";
import { DATA_DIRECTORY } from "@gossip-glomers/host/simulation/memory-disk";
import { MACHINE_ROOT } from "../run/program.ts";

export const REAL_FILES: MachineView = {
  stat(path) {
    try {
      const stats = statSync(toRealPath(path));
      return stats.isDirectory() ? { kind: "directory" } : { kind: "file", size: stats.size };
    } catch {
      return undefined;
    }
  },

  list: (folder) => readdirSync(toRealPath(folder)),

  read(file, target, position) {
    const descriptor = openSync(toRealPath(file), "r");
    try {
      return readSync(descriptor, target, 0, target.length, position);
    } finally {
      closeSync(descriptor);
    }
  },

  canonicalize(names) {
    const [first, second] = names;
    // Drop the prefix, so that both paths of a file lead to the same entry on the node's disk. Keep it for a real
    // folder with the data directory's name, because the shorter path belongs to the node's data directory.
    const isAlias = `/${first}` === MACHINE_ROOT && `/${second}` !== DATA_DIRECTORY;
    return isAlias ? names.slice(1) : names;
  },
};

function toRealPath(path: string): string {
  return `${path}/`.startsWith(`${MACHINE_ROOT}/`) ? posix.join("/", path.slice(MACHINE_ROOT.length)) : path;
}
