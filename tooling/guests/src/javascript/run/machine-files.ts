/**
 * Gives an isolated server access to the real disk, just like a server that is not isolated. Only the data
 * directory and the standard streams are simulated.
 *
 * All real I/O is synchronous internally, so the seed still determines when an asynchronous call completes in
 * virtual time.
 */
import fs from "node:fs";
import { posix } from "node:path";
import { DATA_DIRECTORY } from "../../host/memory-disk.ts";
import { type ProcessFiles, STANDARD_STREAMS } from "../../host/process-files.ts";
import { isPath, toText } from "./file-arguments.ts";
import { type JavaScriptProgram, MACHINE_ROOT } from "./program.ts";
import type { SyncFileSystem } from "./sync-file-system.ts";

/** Keeps real descriptors apart from simulated ones. */
const DESCRIPTOR_OFFSET = 2 ** 30;

const READING_FUNCTIONS = /^(access|exists|l?stat|readFile|readdir|realpath)$/;
const CREATING_FUNCTIONS = /^(appendFile|mkdir|writeFile)$/;

export class MachineFiles {
  readonly #files: ProcessFiles;
  readonly #packageFolders: JavaScriptProgram["packageFolders"];
  /** The real working directory of the command. */
  readonly #directory: string;
  readonly #descriptors = new Set<number>();
  /**
   * The entries of `#directory` that the process creates or writes itself. The process does not depend on
   * their earlier content.
   */
  readonly #ownNames = new Set<string>();
  /** The paths that a dry run has moved to the simulated disk. Null in any other run. */
  readonly #divertedPaths: Set<string> | null;

  constructor(
    files: ProcessFiles,
    packageFolders: JavaScriptProgram["packageFolders"],
    directory: string,
    isDryRun: boolean,
  ) {
    this.#divertedPaths = isDryRun ? new Set() : null;
    this.#files = files;
    this.#packageFolders = packageFolders;
    this.#directory = directory;
    files.enter(isWithin(directory, DATA_DIRECTORY) ? MACHINE_ROOT + directory : directory);
  }

  /** Whether the first argument of a function of `fs` names a real file. */
  has(target: unknown): boolean {
    if (typeof target === "number") return target >= DESCRIPTOR_OFFSET;
    if (!isPath(target)) return false;
    const path = this.#files.resolve(toText(target));
    const simulatedPaths = [DATA_DIRECTORY, ...(this.#divertedPaths ?? [])];
    return !simulatedPaths.some((each) => isWithin(path, each)) && !STANDARD_STREAMS.has(path);
  }

  /**
   * In a dry run, copies a real file to the simulated disk before a call modifies it (copy-on-write).
   * Otherwise the following run would start from files that the dry run left behind.
   */
  divertChange(name: string, [target, flags]: readonly unknown[], disk: SyncFileSystem): void {
    if (this.#divertedPaths === null || !isPath(target) || !this.has(target)) return;
    const isRead = name === "open" ? isReadOnly(flags) : READING_FUNCTIONS.test(name);
    // These calls need no copy. `copyFile` only reads its first argument, and no other process looks for a
    // `mkdtemp` folder.
    if (isRead || name === "copyFile" || name === "mkdtemp") return;
    const seen = this.#files.resolve(toText(target));
    const real = this.#toRealPath(seen);
    const stats = fs.statSync(real, { throwIfNoEntry: false });
    if (name === "mkdir" && stats !== undefined) return;
    this.#divertedPaths.add(seen);
    disk.mkdir(stats?.isDirectory() ? seen : posix.dirname(seen), { recursive: true });
    // Do not copy the old content for a write or append. The file could be a log too large for the simulated
    // disk.
    if (stats?.isFile() && !isCreating(name, flags)) disk.writeFile(seen, fs.readFileSync(real));
  }

  /** @param name - an `fs` function name, without `Sync` */
  call(name: string, [target, ...rest]: readonly unknown[]): unknown {
    const real = typeof target === "number" ? target - DESCRIPTOR_OFFSET : this.#use(name, target, rest[0]);
    const hasSecondPath = name === "rename" || name === "copyFile";
    const args = hasSecondPath ? [this.#use("writeFile", rest[0]), ...rest.slice(1)] : rest;
    const result = Reflect.get(fs, `${name}Sync`)(real, ...args);
    if (name === "close") this.#descriptors.delete(Number(real));
    if (name !== "open") return result;
    this.#descriptors.add(result);
    return result + DESCRIPTOR_OFFSET;
  }

  changeDirectory(path: string): void {
    fs.accessSync(`${this.#use("access", path)}/`, fs.constants.X_OK);
    this.#files.enter(this.#files.resolve(path));
  }

  dispose(): void {
    for (const descriptor of this.#descriptors) fs.closeSync(descriptor);
    this.#descriptors.clear();
  }

  /**
   * Returns the real path. Also records the access if it modifies the machine's files, or would behave
   * differently in an empty folder. An empty folder matters because we rerun a passing test there, with real
   * processes.
   */
  #use(name: string, target: unknown, flags?: unknown): string {
    const seen = this.#files.resolve(isPath(target) ? toText(target) : "");
    const path = this.#toRealPath(seen);
    const isInPackage = this.#findInPackage(seen) !== null;
    const isHarmless = isInPackage
      ? READING_FUNCTIONS.test(name)
      : this.#isOwn(path, isCreating(name, flags));
    if (!isHarmless) this.#files.noteMachineUse();
    return path;
  }

  #toRealPath(seen: string): string {
    if (!isWithin(seen, MACHINE_ROOT)) return seen;
    return this.#findInPackage(seen) ?? posix.join("/", seen.slice(MACHINE_ROOT.length));
  }

  #isOwn(path: string, creates: boolean): boolean {
    const [name = "", ...deeper] = posix.relative(this.#directory, path).split("/");
    if (name === "" || name === "..") return false;
    const isNew = (creates && deeper.length === 0) || !fs.existsSync(posix.join(this.#directory, name));
    if (isNew) this.#ownNames.add(name);
    return this.#ownNames.has(name);
  }

  #findInPackage(path: string): string | null {
    for (const [folder, realFolder] of this.#packageFolders) {
      if (isWithin(path, folder)) return posix.join(realFolder, path.slice(folder.length));
    }
    return null;
  }
}

function isCreating(name: string, flags: unknown): boolean {
  return CREATING_FUNCTIONS.test(name) || (name === "open" && /^[aw]/.test(String(flags)));
}

function isReadOnly(flags: unknown): boolean {
  return flags === undefined || flags === "r" || flags === fs.constants.O_RDONLY;
}

function isWithin(path: string, folder: string): boolean {
  return `${path}/`.startsWith(`${folder}/`);
}
