/**
 * Records the content of each file that a server imports before its first run. This is needed only for a
 * server with *real modules*, which uses Node's own `fs` instead of a simulated one.
 *
 * Such a server runs in a copy of the user's folder, where it may write code or JSON before or after it imports
 * them. Its nodes must get the content that it imported, which may differ from both the original and the copy.
 *
 * The module loads at least twice before the first run: once to check its exports, and once to check that it
 * can be evaluated again (`load-server.ts`). Each run's copy contains the files that the module wrote during
 * those loads.
 */
import { readFileSync } from "node:fs";
import { findInCopy, restorePaths } from "@gossip-glomers/host/worker/current-copy";
import { ifAccessible } from "@gossip-glomers/trace/file-system";
import type { ServerProgram } from "./program.ts";

export class LoadedFiles {
  /**
   * Each file's content when it was first loaded, by its original path and any query. As in Node.js, a later
   * write does not change a loaded module.
   */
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
