/**
 * The temporary folders of one run in real time:
 *
 *     data/<node>/          the node's GLOMERS_DATA_DIR, which survives a kill
 *     working-directory/    the working directory of all nodes
 *     scratch/              temporary replacements for system folders, not saved
 *
 * All start empty, so that no node reads the files of an earlier run. The working directory is shared, as on
 * Maelstrom, where nodes may rely on that.
 */
import { existsSync, mkdirSync, mkdtempSync, readFileSync, realpathSync, rmSync, statSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, isAbsolute, join, resolve } from "node:path";
import { nodeFolderName, type SavedFile } from "@gossip-glomers/trace";
import { listEntries } from "@gossip-glomers/trace/file-system";
import { deleteAfterExit } from "./cleanup-shell.ts";

const DATA_FOLDER = "data";
const WORKING_FOLDER = "working-directory";
const SCRATCH_FOLDER = "scratch";

/** Limits the total size of saved files, because they stay in memory until the run is stored. */
const MAX_SAVED_BYTES = 256 * 2 ** 20;

/** The folders of all runs in progress. They share one listener, as Node warns of a leak beyond ten. */
const openFolders = new Set<RunFolders>();

function removeOpenFolders(): void {
  for (const folders of openFolders) folders.remove();
}

export class RunFolders {
  static readonly PREFIX = "glomers-run-";
  readonly #root = mkdtempSync(join(tmpdir(), RunFolders.PREFIX));

  constructor() {
    if (openFolders.size === 0) process.on("exit", removeOpenFolders);
    openFolders.add(this);
    deleteAfterExit(resolve(this.#root));
  }

  /** Returns the node's data directory, and creates it on the first call. */
  prepareDataDirectory(node: string): string {
    return this.#prepare(join(DATA_FOLDER, nodeFolderName(node)));
  }

  /**
   * Returns a program's working directory. Maelstrom starts nodes in the system's temporary directory. We do
   * the same only if the program may need files from that directory.
   */
  prepareWorkingDirectory(program: string, args: readonly string[]): string {
    return mayUseSystemTempFiles(program, args) ? tmpdir() : this.prepareOwnWorkingDirectory();
  }

  prepareOwnWorkingDirectory(): string {
    return this.#prepare(WORKING_FOLDER);
  }

  /** Creates a temporary replacement for a system folder, such as the user's home. */
  prepareScratchFolder(name: string): string {
    return this.#prepare(join(SCRATCH_FOLDER, name));
  }

  /**
   * Reads the regular files that the nodes left. Those beyond `maxBytes` are listed in `not-kept.txt`.
   *
   * @param includeData - false reads only the working directory, where programs put their logs
   */
  readFiles(includeData: boolean, maxBytes: number = MAX_SAVED_BYTES): SavedFile[] {
    const folders = includeData ? [DATA_FOLDER, WORKING_FOLDER] : [WORKING_FOLDER];
    const files: SavedFile[] = [];
    const skipped: string[] = [];
    let remainingBytes = maxBytes;
    for (const path of folders.flatMap((folder) => this.#listFiles(folder))) {
      const content = readFileUpTo(join(this.#root, path), remainingBytes);
      if (content === null) {
        skipped.push(path);
        continue;
      }
      files.push({ path, content });
      remainingBytes -= content.length;
    }
    if (skipped.length === 0) return files;
    const note = `These files were unreadable, or beyond the limit of ${maxBytes} bytes per run:`;
    return [...files, { path: "not-kept.txt", content: Buffer.from([note, ...skipped, ""].join("\n")) }];
  }

  /** Deletes the folders. Idempotent. */
  readonly remove = (): void => {
    openFolders.delete(this);
    if (openFolders.size === 0) process.off("exit", removeOpenFolders);
    try {
      rmSync(this.#root, { recursive: true, force: true });
    } catch {
      // Ignore the error, so that the run still gets a verdict. A node may have made a folder read-only.
    }
  };

  #prepare(folder: string): string {
    const path = join(this.#root, folder);
    mkdirSync(path, { recursive: true });
    return path;
  }

  /** Symbolic links are not followed, because they may lead to anywhere on the machine. */
  #listFiles(folder: string): string[] {
    return listEntries(join(this.#root, folder)).flatMap((entry) => {
      const path = `${folder}/${entry.name}`;
      if (entry.isDirectory()) return this.#listFiles(path);
      return entry.isFile() ? [path] : [];
    });
  }
}

/**
 * Whether the program is in the system's temporary directory, or an argument is a relative path that exists
 * in that directory.
 */
function mayUseSystemTempFiles(program: string, args: readonly string[]): boolean {
  if (realpathSync(dirname(program)) === realpathSync(tmpdir())) return true;
  const values = args.map((arg) => arg.replace(/^--?[\w-]+=/, ""));
  return values.some((value) => value !== "" && !isAbsolute(value) && existsSync(join(tmpdir(), value)));
}

/** Returns null if the file is unreadable or too large. */
function readFileUpTo(path: string, maxBytes: number): Uint8Array | null {
  try {
    return statSync(path).size > maxBytes ? null : readFileSync(path);
  } catch {
    return null;
  }
}
