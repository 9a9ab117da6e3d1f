/**
 * The journals of a real process, in GLOMERS_DATA_DIR or else in a temporary folder. A node that opens no journal
 * touches no disk.
 *
 * The first failure of the disk is final: after a failed write or sync, nobody knows what the file holds, and a
 * second sync may succeed without saving anything.
 */
import { type Journal, Journals } from "../../journal.ts";
import { toText } from "../../log/describe-error.ts";
import type { LogLevel } from "../../runtime.ts";
import { DataDirectory } from "./data-directory.ts";
import type { ProgramName } from "./journal-format.ts";
import { openTemporaryFolder, type Start, type TemporaryFolder } from "./temporary-folder.ts";

export interface StorageOptions {
  /** The value of GLOMERS_DATA_DIR. */
  readonly dataDirectory?: string | undefined;
  readonly program?: ProgramName;
}

/** What the storage needs from the node that it serves. */
export interface StorageOwner {
  describeInit(): Pick<Start, "initSender" | "nodeCount">;
  log(level: LogLevel, text: string): void;
  /** Must stop the node, and close the storage. */
  onFailure(error: unknown): void;
}

export class ProcessStorage {
  readonly #options: StorageOptions;
  readonly #owner: StorageOwner;
  readonly #journals = new Journals({
    open: (nodeId, name) => this.#getDirectory(nodeId).open(nodeId, name),
  });
  #directory: DataDirectory | undefined;
  #temporaryFolder: TemporaryFolder | undefined;
  #isClosed = false;

  constructor(options: StorageOptions, owner: StorageOwner) {
    this.#options = options;
    this.#owner = owner;
  }

  /** A failure is final even if the caller catches the error, because the node would run without its data. */
  open(nodeId: string, name: string): Journal {
    if (this.#isClosed) throw new Error("node.openJournal: the node has stopped");
    try {
      return this.#journals.open(nodeId, name);
    } catch (error) {
      this.#owner.onFailure(error);
      throw error;
    }
  }

  /** Saves all changes, and returns whether that succeeded. If not, no message may leave the node. */
  sync(): boolean {
    if (this.#isClosed) return false;
    try {
      this.#journals.sync();
      return true;
    } catch (error) {
      this.#owner.onFailure(error);
      return false;
    }
  }

  /** Discards the changes since the last sync, and unlocks the files. Only the first call has an effect. */
  close(cause: "end of input" | "failure"): void {
    if (this.#isClosed) return;
    this.#isClosed = true;
    try {
      this.#directory?.close();
    } catch (error) {
      this.#owner.log("warn", `A journal could not be closed: ${toText(error)}`);
    }
    if (cause === "end of input") this.#temporaryFolder?.handleEndOfInput();
  }

  #getDirectory(nodeId: string): DataDirectory {
    if (this.#directory !== undefined) return this.#directory;
    const { dataDirectory, program = null } = this.#options;
    const warn = (text: string): void => this.#owner.log("warn", text);
    if (dataDirectory) {
      this.#directory = new DataDirectory(dataDirectory, { program, syncs: true, warn });
    } else {
      const start = { ...this.#owner.describeInit(), program, nodeId };
      this.#temporaryFolder = openTemporaryFolder(start, (text) => this.#owner.log("error", text));
      // A power loss would end the tester too, so nothing would read what a sync has saved.
      this.#directory = new DataDirectory(this.#temporaryFolder.path, { program, syncs: false, warn });
    }
    return this.#directory;
  }
}
