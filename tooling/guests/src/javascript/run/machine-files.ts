/**
 * Gives a server the real disk, as the shared realm does. Only its data directory and its standard streams are simulated.
 *
 * Each call is synchronous underneath, so an asynchronous one still completes at a seeded virtual time.
 */
import fs from "node:fs";
import { posix } from "node:path";
import { DATA_DIRECTORY } from "../../host/memory-disk.ts";
import { type ProcessFiles, STANDARD_STREAMS } from "../../host/process-files.ts";
import { type JavaScriptProgram, PROGRAM_DIRECTORY } from "./program.ts";
import { isPath, toText } from "./sync-file-system.ts";

/** A real working directory in `/app` or `/data` is seen below this, because those names are taken. */
const MACHINE_ROOT = "/machine";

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
  /** The entries of that directory on whose earlier content the process does not depend. */
  readonly #ownNames = new Set<string>();

  constructor(files: ProcessFiles, packageFolders: JavaScriptProgram["packageFolders"], directory: string) {
    this.#files = files;
    this.#packageFolders = packageFolders;
    this.#directory = directory;
    const isTaken = isWithin(directory, PROGRAM_DIRECTORY) || isWithin(directory, DATA_DIRECTORY);
    files.enter(isTaken ? MACHINE_ROOT + directory : directory);
  }

  /** Whether the first argument of a function of `fs` names a real file. */
  has(target: unknown): boolean {
    if (typeof target === "number") return target >= DESCRIPTOR_OFFSET;
    if (!isPath(target)) return false;
    const path = this.#files.resolve(toText(target));
    return !isWithin(path, DATA_DIRECTORY) && !STANDARD_STREAMS.has(path);
  }

  /** @param name - that of a function of `fs`, without `Sync` */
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
   * Returns the real path. The process that confirms a pass starts in an empty folder, so this also notes a use that
   * would go differently there, or would change the machine's files.
   */
  #use(name: string, target: unknown, flags?: unknown): string {
    const seen = this.#files.resolve(isPath(target) ? toText(target) : "");
    const inPackage = this.#findInPackage(seen);
    const path = inPackage ?? (isWithin(seen, MACHINE_ROOT) ? seen.slice(MACHINE_ROOT.length) : seen);
    const creates = CREATING_FUNCTIONS.test(name) || (name === "open" && /^[aw]/.test(String(flags)));
    const isHarmless = inPackage === null ? this.#isOwn(path, creates) : READING_FUNCTIONS.test(name);
    if (!isHarmless) this.#files.noteMachineUse();
    return path;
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
      // A package outside the program's own is seen beside `/app`, where it could hide a folder of the machine.
      const isHidden = !isWithin(folder, PROGRAM_DIRECTORY) && isWithin(path, this.#directory);
      if (isWithin(path, folder) && !isHidden) return posix.join(realFolder, path.slice(folder.length));
    }
    return null;
  }
}

function isWithin(path: string, folder: string): boolean {
  return `${path}/`.startsWith(`${folder}/`);
}
