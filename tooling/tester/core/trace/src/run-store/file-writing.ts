/** Crash-safe primitives for writing a run's folders, links and files. */
import {
  closeSync,
  lstatSync,
  mkdirSync,
  openSync,
  readlinkSync,
  renameSync,
  rmSync,
  statSync,
  writeSync,
} from "node:fs";
import { basename, dirname, relative } from "node:path";
import { withStoreError } from "./store-error.ts";
import { trySymlink } from "./try-symlink.ts";

/**
 * Creates a folder and its missing ancestors.
 *
 * Node's `recursive: true` never returns below `/proc`: there `mkdir` fails with ENOENT although the parent
 * exists, so Node creates the parent and retries forever.
 *
 * @throws {Error} the system error for the first folder that cannot be created
 */
export function makeFolder(path: string): void {
  if (isDirectory(path)) return;
  const parent = dirname(path);
  if (parent !== path) makeFolder(parent);
  try {
    mkdirSync(path);
  } catch (error) {
    // A concurrent run may have created the folder in the meantime.
    if (!isDirectory(path)) throw error;
  }
}

function isDirectory(path: string): boolean {
  return statSync(path, { throwIfNoEntry: false })?.isDirectory() === true;
}

const RUN_FOLDER = /^\d{8}T\d{6}\.\d{3}/;

/**
 * Whether we may create or replace a link at this path. Anything but a link to a run's folder belongs to the
 * user, and must stay.
 */
export function isRunLinkOrMissing(path: string): boolean {
  const stats = lstatSync(path, { throwIfNoEntry: false });
  return stats === undefined || (stats.isSymbolicLink() && RUN_FOLDER.test(basename(readlinkSync(path))));
}

/**
 * Points a symbolic link at `target`. The link is relative, so that the store can be moved, and is replaced
 * atomically, so that `store/latest` is never missing. Where links are not allowed, or a file of the user's
 * is in the way, the run is stored without the link.
 */
export function replaceLink(link: string, target: string): void {
  if (!isRunLinkOrMissing(link)) return;
  // The pid makes the name unique across processes. Calls within one process cannot collide, because this
  // function is synchronous.
  const temporary = `${link}.${process.pid}.new`;
  withStoreError(`the link ${link} cannot be set`, "choose a folder that can be written to", () => {
    try {
      rmSync(temporary, { force: true });
      if (trySymlink(relative(dirname(link), target), temporary)) {
        renameSync(temporary, link);
      } else if (lstatSync(link, { throwIfNoEntry: false })?.isSymbolicLink()) {
        // Remove an existing link, created by another account, so that it does not keep pointing at an older
        // run.
        rmSync(link);
      }
    } finally {
      rmSync(temporary, { force: true });
    }
  });
}

const FLUSH_THRESHOLD_CHARS = 64 * 1024;

/**
 * A buffered, append-only file of lines.
 *
 * In virtual time, a system call per line would cost more than the run itself. Every write ends with a
 * newline, so an interrupted run never leaves half a line. Writes are synchronous, so they also work while
 * the process exits.
 */
export class LineWriter {
  readonly #path: string;
  readonly #descriptor: number;
  #bufferedLines: string[] = [];
  #bufferedChars = 0;
  #isClosed = false;

  /** @throws {StoreError} if the file exists or cannot be created */
  constructor(path: string) {
    this.#path = path;
    const advice = "choose a folder that can be written to";
    this.#descriptor = withStoreError(`${path} cannot be created`, advice, () => openSync(path, "wx"));
  }

  /** Appends `line` and a newline. Newlines inside `line` are not escaped. */
  append(line: string): void {
    if (this.#isClosed) throw new Error(`${this.#path} is closed; write before the run is finished`);
    this.#bufferedLines.push(line);
    this.#bufferedChars += line.length + 1;
    if (this.#bufferedChars >= FLUSH_THRESHOLD_CHARS) this.flush();
  }

  /** @throws {StoreError} if the write fails */
  flush(): void {
    if (this.#bufferedLines.length === 0) return;
    const bytes = Buffer.from(`${this.#bufferedLines.join("\n")}\n`);
    this.#bufferedLines = [];
    this.#bufferedChars = 0;
    withStoreError(`${this.#path} cannot be written`, "make room, or choose another folder", () =>
      writeAll(this.#descriptor, bytes),
    );
  }

  /** Flushes and closes the file. Idempotent. */
  close(): void {
    if (this.#isClosed) return;
    this.#isClosed = true;
    try {
      this.flush();
    } finally {
      closeSync(this.#descriptor);
    }
  }
}

/** Retries after a partial write. If a full disk caused the partial write, the retry throws that error. */
export function writeAll(descriptor: number, bytes: Uint8Array): void {
  let written = 0;
  while (written < bytes.length) written += writeSync(descriptor, bytes, written);
}
