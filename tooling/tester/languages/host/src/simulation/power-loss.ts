/**
 * Simulates a power loss, in which a disk may lose any unsynced change.
 *
 * POSIX guarantees only that `fsync` makes a file's content or a directory's entries durable. A new file can
 * vanish even though its content was synced, and a renamed file can end up empty (Pillai et al., "All File
 * Systems Are Not Created Equal", OSDI 2014).
 *
 * Each file has a log of its unsynced changes, and all directories share one log. A power loss independently
 * undoes a suffix of each log, and may tear the earliest undone write. A rename is atomic. Real disks can do
 * all of this, and can also reorder the writes to one file.
 */

import type { Random } from "@gossip-glomers/simulator/host";
import type { LostWrite } from "@gossip-glomers/trace";
import type { DirectoryInode, FileChange, FileInode, Inode } from "./inodes.ts";

/** A change to a directory entry. A rename edits two entries. */
export interface DirectoryChange {
  readonly path: string;
  readonly edits: readonly {
    readonly parent: DirectoryInode;
    readonly name: string;
    readonly oldInode: Inode | undefined;
  }[];
}

/** Randomly rolls back some unsynced changes, and makes the rest durable. */
export function loseUnsynced(root: DirectoryInode, changes: DirectoryChange[], random: Random): LostWrite[] {
  const lost: LostWrite[] = [];
  const undone = changes.slice(drawSurvivors(changes.length, random));
  changes.length = 0;
  for (const { edits } of undone.toReversed()) {
    for (const { parent, name, oldInode } of edits) {
      if (oldInode === undefined) parent.entries.delete(name);
      else parent.entries.set(name, oldInode);
    }
  }
  for (const path of new Set(undone.map(({ path }) => path))) lost.push({ kind: "entry", path });
  for (const [path, inode] of listInodes(root)) {
    const write = inode.kind === "file" ? loseFileChanges(inode, path, random) : null;
    if (write !== null) lost.push(write);
  }
  return lost;
}

/** Yields everything below a directory, with its path. */
export function* listInodes(directory: DirectoryInode, prefix = ""): Iterable<readonly [string, Inode]> {
  for (const [name, inode] of directory.entries) {
    const path = `${prefix}/${name}`;
    yield [path, inode];
    if (inode.kind === "directory") yield* listInodes(inode, path);
  }
}

/** Picks how many changes survive. Returns 0 at least half the time, because that triggers most bugs. */
function drawSurvivors(count: number, random: Random): number {
  return random.choice([0, random.integer(count + 1)]);
}

function loseFileChanges(file: FileInode, path: string, random: Random): LostWrite | null {
  const changes = file.unsynced.splice(0);
  const [earliest, ...later] = changes.slice(drawSurvivors(changes.length, random));
  if (earliest === undefined) return null;
  for (const change of later.toReversed()) undo(file, change, 0);
  const keptBytes = earliest.length === 0 ? 0 : random.choice([0, random.integer(earliest.length)]);
  undo(file, earliest, keptBytes);
  return { kind: "data", path, count: 1 + later.length, isTorn: keptBytes > 0 };
}

/** Undoes a file's latest change, except for its first `keptBytes`. */
function undo(file: FileInode, { position, oldSize, oldBytes }: FileChange, keptBytes: number): void {
  const size = keptBytes === 0 ? oldSize : Math.max(oldSize, position + keptBytes);
  if (size > file.buffer.length) {
    const buffer = new Uint8Array(size);
    buffer.set(file.buffer);
    file.buffer = buffer;
  }
  file.buffer.fill(0, size, file.size);
  if (oldBytes.length > keptBytes) file.buffer.set(oldBytes.subarray(keptBytes), position + keptBytes);
  file.size = size;
}
