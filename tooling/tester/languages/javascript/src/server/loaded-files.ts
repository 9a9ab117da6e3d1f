/**
 * Keeps the content of each file that a server with real modules has loaded before its first run.
 *
 * Such a server runs in a copy of the user's folder, where it may write code or JSON before or after it imports
 * them. Its nodes must get the content that it imported, which may differ from both the original and the copy.
 */
import { readFileSync } from "node:fs";
import { findInCopy, restorePaths } from "@gossip-glomers/host/worker/current-copy";
import { ifAccessible } from "@gossip-glomers/trace/file-system";
import type { ServerProgram } from "./program.ts";

export class LoadedFiles {
  /** Each file's content when it was first loaded, by its original path and any query. A later write does not change a module. */
  readonly #contents = new Map<string, Buffer | undefined>();

  /** Call this just before a module is evaluated, with the path from which Node.js would read it. */
  record(path: string, query = ""): void {
    this.#contents.getOrInsertComputed(restorePaths(path) + query, () =>
      ifAccessible(() => readFileSync(path)),
    );
  }

  /** Returns a file's recorded content, or else its present content. */
  read(path: string, query = ""): Buffer {
    return this.#contents.get(restorePaths(path) + query) ?? readFileSync(path);
  }

  /** Whether any module's content in the copy, as `read` returns it, differs from its original file. */
  hasRewrittenModule({ modules }: ServerProgram): boolean {
    return modules.some(({ path }) =>
      ifAccessible(() => !this.read(findInCopy(path)).equals(readFileSync(path))),
    );
  }
}
