/** Stores journals as files, with the syncs that they need to survive a power loss. */
import {
  appendFileSync,
  closeSync,
  existsSync,
  fsyncSync,
  ftruncateSync,
  openSync,
  readFileSync,
  renameSync,
} from "node:fs";
import { dirname, join, resolve } from "node:path";
import type { Disk, JournalFile, OpenedFile } from "../journal.ts";
import { formatLine, HEADER, parseJournal } from "./journal-format.ts";

/** `replace` starts a new line at this size, because the length of a string is limited. */
const MAX_LINE_CHARS = 2 ** 20;

export class DataDirectory implements Disk {
  readonly #path: string;

  constructor(path: string) {
    this.#path = resolve(path);
  }

  /** @throws {Error} if the file is damaged, or cannot be read or written */
  open(nodeId: string, name: string): OpenedFile {
    // A missing folder may be a typo or an unmounted disk, so creating it could hide the loss of all data.
    if (!existsSync(this.#path)) {
      throw new Error(`GLOMERS_DATA_DIR names ${this.#path}, which does not exist. Create that folder.`);
    }
    // Include the node's ID, because several nodes may share the folder.
    const path = join(this.#path, `${encodeURIComponent(name)}@${encodeURIComponent(nodeId)}.jsonl`);
    if (existsSync(path)) return recoverFile(path);
    return { file: new LineFile(path, writeAtomically(path, [])), records: [] };
  }
}

/** An open file that ends with an intact, synced line. */
interface Tail {
  readonly descriptor: number;
  readonly lineCount: number;
}

class LineFile implements JournalFile {
  readonly #path: string;
  #tail: Tail;

  constructor(path: string, tail: Tail) {
    this.#path = path;
    this.#tail = tail;
  }

  append(records: readonly string[]): void {
    const { descriptor, lineCount } = this.#tail;
    appendFileSync(descriptor, formatLine(records, lineCount + 1));
    fsyncSync(descriptor);
    this.#tail = { descriptor, lineCount: lineCount + 1 };
  }

  replace(records: readonly string[]): void {
    closeSync(this.#tail.descriptor);
    this.#tail = writeAtomically(this.#path, records);
  }
}

function recoverFile(path: string): OpenedFile {
  const { records, lineCount, intactBytes } = parseJournal(readFileSync(path), path);
  const descriptor = openSync(path, "a");
  ftruncateSync(descriptor, intactBytes);
  // After a kill, the file's content and its name may be in the page cache only.
  fsyncSync(descriptor);
  syncDirectory(dirname(path));
  return { file: new LineFile(path, { descriptor, lineCount }), records };
}

/** Writes a new file beside `path` and renames it, so that a crash leaves either the old file or the new one. */
function writeAtomically(path: string, records: readonly string[]): Tail {
  const draftPath = `${path}.new`;
  const descriptor = openSync(draftPath, "w");
  appendFileSync(descriptor, HEADER);
  let lineCount = 1;
  for (const batch of splitIntoLines(records)) {
    lineCount += 1;
    appendFileSync(descriptor, formatLine(batch, lineCount));
  }
  fsyncSync(descriptor);
  renameSync(draftPath, path);
  syncDirectory(dirname(path));
  return { descriptor, lineCount };
}

function* splitIntoLines(records: readonly string[]): Generator<string[]> {
  let batch: string[] = [];
  let charCount = 0;
  for (const record of records) {
    batch.push(record);
    charCount += record.length;
    if (charCount < MAX_LINE_CHARS) continue;
    yield batch;
    batch = [];
    charCount = 0;
  }
  if (batch.length > 0) yield batch;
}

/** Syncing a file does not save its name, which belongs to the directory. */
function syncDirectory(path: string): void {
  // Windows cannot sync a directory.
  if (process.platform === "win32") return;
  const descriptor = openSync(path, "r");
  fsyncSync(descriptor);
  closeSync(descriptor);
}
