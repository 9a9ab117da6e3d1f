/**
 * A command that runs in the user's folder would see files left by earlier runs. This module hides those
 * files without modifying the folder: the nodes run in a temporary folder with links to all other files.
 */
import {
  constants,
  cpSync,
  fstatSync,
  lstatSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  rmSync,
  type Stats,
} from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve, sep } from "node:path";
import { isSource } from "@gossip-glomers/host/files/source-tree";
import type { TestSubject } from "@gossip-glomers/programs/resolved-subject";
import { trySymlink } from "@gossip-glomers/trace/store";

/** Folders to skip when searching for node state, because only development tools write to them. */
export const TOOL_FOLDERS = [".git", ".gradle", ".idea", ".venv", "__pycache__", "node_modules", "target"];

/**
 * Deep enough to find `data/n0/wal/1.log`. The limit avoids a long search in a large folder, such as the
 * user's home.
 */
const MAX_DEPTH = 4;

const STDOUT_AND_STDERR = [1, 2];

/**
 * Returns the absolute paths of the files in a command's working directory that have changed since `sinceMs`.
 *
 * @param store - the absolute path of the stored runs. The search skips this folder.
 * @param outputDescriptors - our own output's file descriptors. The search skips these files, in case the
 * user redirected our output into the directory.
 */
export function listWrittenFiles(
  subject: TestSubject,
  sinceMs: number,
  store: string,
  outputDescriptors: readonly number[] = STDOUT_AND_STDERR,
): readonly string[] {
  const outputs = outputDescriptors.map((descriptor) => fstatSync(descriptor));

  function mayBeWrittenByNode({ dev, ino, mtimeMs, ctimeMs }: Stats): boolean {
    if (outputs.some((output) => output.dev === dev && output.ino === ino)) return false;
    // A real write updates both times. `mtime` alone is unreliable: unpacking an archive from another time
    // zone can set it in the future.
    return mtimeMs > sinceMs && ctimeMs > sinceMs;
  }

  function search(path: string, depth: number): readonly string[] {
    try {
      const stats = lstatSync(path);
      if (!stats.isDirectory()) return !isProgram(path, stats) && mayBeWrittenByNode(stats) ? [path] : [];
      if (path === store || depth === MAX_DEPTH) return [];
      const names = readdirSync(path).filter((name) => !TOOL_FOLDERS.includes(name));
      return names.flatMap((name) => search(join(path, name), depth + 1));
    } catch {
      // Skip missing or unreadable paths, which the nodes cannot use either.
      return [];
    }
  }
  if (subject.kind !== "bin" || subject.cwd === undefined || subject.scratch !== undefined) return [];
  return search(subject.cwd, 0);
}

/** Code is never a node's state. An editor or a build changed it, and hiding it would hide the program. */
function isProgram(path: string, stats: Stats): boolean {
  return isSource(path) || (stats.isFile() && (stats.mode & constants.S_IXUSR) !== 0);
}

/**
 * Calls `use` with a subject that runs in a temporary mirror of its folder, without `hiddenFiles`. If the
 * subject runs in a copy of its folder, the copy omits them instead.
 *
 * @param onWritten - called if the nodes created a file in the mirror, or are known to write the omitted files
 */
export async function withHiddenFiles<Result>(
  subject: TestSubject,
  hiddenFiles: readonly string[],
  use: (subject: TestSubject) => Promise<Result>,
  onWritten: () => void = () => {},
): Promise<Result> {
  if (hiddenFiles.length === 0 || subject.kind !== "bin" || subject.cwd === undefined) return use(subject);
  const { cwd, scratch } = subject;
  if (typeof scratch === "object") {
    onWritten();
    const files = scratch.files.filter((file) => !hiddenFiles.includes(file));
    return use({ ...subject, scratch: { ...scratch, files } });
  }
  const view = mkdtempSync(join(tmpdir(), "glomers-view-"));
  try {
    linkEntries(cwd, view, hiddenFiles);
    const args = subject.args.map((word) => (word.startsWith("../") ? resolve(cwd, word) : word));
    return await use({ ...subject, args, cwd: view });
  } finally {
    if (containsFile(view)) onWritten();
    rmSync(view, { recursive: true, force: true });
  }
}

/** Does not follow links, which lead to the user's files. */
function containsFile(folder: string): boolean {
  return readdirSync(folder, { withFileTypes: true })
    .filter(({ name }) => !TOOL_FOLDERS.includes(name))
    .some((entry) => entry.isFile() || (entry.isDirectory() && containsFile(join(folder, entry.name))));
}

function linkEntries(folder: string, view: string, hiddenFiles: readonly string[]): void {
  for (const name of readdirSync(folder)) {
    const path = join(folder, name);
    if (hiddenFiles.some((file) => file.startsWith(path + sep))) {
      mkdirSync(join(view, name));
      linkEntries(path, join(view, name), hiddenFiles);
    } else if (!hiddenFiles.includes(path)) {
      const entry = join(view, name);
      if (!trySymlink(path, entry)) cpSync(path, entry, { recursive: true, dereference: true });
    }
  }
}
