import { dirname, extname } from "node:path";
import { getOrAdd } from "@gossip-glomers/trace";
import { findProgramFolder, isDeclaredEsModule } from "./program-folder.ts";

/**
 * Remembers what the nearest `package.json` says about files, because hundreds of files may share a large one.
 * It does not notice edits, so each build needs its own instance.
 */
export class PackageScopes {
  readonly #folders = new Map<string, string>();
  readonly #isEsModule = new Map<string, boolean>();

  findFolder(file: string): string {
    return getOrAdd(this.#folders, dirname(file), () => findProgramFolder(file));
  }

  isDeclaredEsModule(file: string): boolean {
    const pattern = `${this.findFolder(file)}/*${extname(file)}`;
    return getOrAdd(this.#isEsModule, pattern, () => isDeclaredEsModule(file));
  }
}
