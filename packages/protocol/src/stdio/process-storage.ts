/**
 * The journals of a real process. The first failure of the disk is final: after a failed write or sync, nobody
 * knows what the file holds, and a second sync may succeed without saving anything.
 */
import { type Journal, Journals } from "../journal.ts";
import { DataDirectory } from "./data-directory.ts";

export class ProcessStorage {
  readonly #journals: Journals;
  readonly #onFailure: (error: unknown) => void;
  #hasFailed = false;

  /** @param onFailure Must stop the node. */
  constructor(directory: string, onFailure: (error: unknown) => void) {
    this.#journals = new Journals(new DataDirectory(directory));
    this.#onFailure = onFailure;
  }

  /** A failure is final even if the caller catches the error, because the node would run without its data. */
  open(nodeId: string, name: string): Journal {
    try {
      return this.#journals.open(nodeId, name);
    } catch (error) {
      this.#fail(error);
      throw error;
    }
  }

  /** Saves all changes, and returns whether that succeeded. If not, no message may leave the node. */
  sync(): boolean {
    try {
      if (!this.#hasFailed) this.#journals.sync();
    } catch (error) {
      this.#fail(error);
    }
    return !this.#hasFailed;
  }

  #fail(error: unknown): void {
    this.#hasFailed = true;
    this.#onFailure(error);
  }
}
