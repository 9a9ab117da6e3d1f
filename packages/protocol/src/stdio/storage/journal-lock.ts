/**
 * Lets only one process write a journal. Node has no `flock`, so a lock is a folder beside the journal, which
 * its holder keeps open. The system closes it when the holder dies, so no lock outlives a crash.
 *
 * A holder that we cannot see, such as one in another container, looks dead too. So safety rests on fencing: a
 * new holder removes all other locks before it reads the journal, and then replaces the file with a copy.
 *
 * - An old holder cannot damage the copy, because it appends to the file that it has open.
 * - It cannot replace the copy, because it drafts a replacement inside its lock.
 * - It cannot acknowledge a record that the copy lacks, because it checks its lock after each append.
 */
import { closeSync, existsSync, mkdtempSync, openSync, readdirSync, rmSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { JournalError } from "./journal-error.ts";
import { processTable } from "./process-table.ts";

/** The journal's name, the holder's process ID, and the six characters that `mkdtemp` adds. */
const LOCK_NAME_PATTERN = /^(.+)\.lock-(\d+)-\w{6}$/;

interface Lock {
  readonly path: string;
  readonly pid: number;
}

export class JournalLock {
  /** Where the holder must write a new file before it renames it to the journal. */
  readonly draftPath: string;
  readonly #journalPath: string;
  readonly #path: string;
  readonly #descriptor: number;

  /** @throws {JournalError} if another process holds the lock */
  constructor(journalPath: string) {
    this.#journalPath = journalPath;
    // Create our lock before looking for others. Of two processes that start at once, one then sees the other.
    this.#path = mkdtempSync(`${journalPath}.lock-${process.pid}-`);
    this.#descriptor = openSync(this.#path, "r");
    this.draftPath = join(this.#path, "draft");
    const others = listLocks(journalPath).filter(({ path }) => path !== this.#path);
    const holder = others.find(isHeld);
    if (holder !== undefined) {
      this.release();
      const advice = "Stop that process, or give this one another GLOMERS_DATA_DIR.";
      throw new JournalError(journalPath, `is in use by process ${holder.pid}. ${advice}`);
    }
    for (const { path } of others) rmSync(path, { recursive: true, force: true });
  }

  /** @throws {JournalError} if this process has lost the lock */
  assertHeld(): void {
    if (existsSync(this.#path)) return;
    throw new JournalError(this.#journalPath, "has been taken over by another process, or deleted.");
  }

  release(): void {
    closeSync(this.#descriptor);
    rmSync(this.#path, { recursive: true, force: true });
  }
}

export function isLocked(journalPath: string): boolean {
  return listLocks(journalPath).some(isHeld);
}

function isHeld({ pid, path }: Lock): boolean {
  return processTable.hasOpen(pid, path);
}

function listLocks(journalPath: string): Lock[] {
  const directory = dirname(journalPath);
  const locks: Lock[] = [];
  for (const name of readdirSync(directory)) {
    const [, journalName, pid] = LOCK_NAME_PATTERN.exec(name) ?? [];
    if (journalName === basename(journalPath)) locks.push({ path: join(directory, name), pid: Number(pid) });
  }
  return locks;
}
