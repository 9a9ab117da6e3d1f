/** Holds a workload's source files, for mapping errors to lines. */
import type { DefinitionPath, Locate, SourceLocation } from "@gossip-glomers/engine/data";
import { displayPath } from "@gossip-glomers/host/files/display-path";
import type { MappedCode } from "@gossip-glomers/javascript/compile/source-map";
import { parseStack } from "@gossip-glomers/trace";

type Origins = NonNullable<MappedCode["origins"]>;

export class Sources {
  readonly #directory: string;
  readonly #linesByPath = new Map<string, readonly string[]>();
  readonly #originsByPath = new Map<string, Origins>();

  /** @param directory - paths are shown relative to it */
  constructor(directory: string) {
    this.#directory = directory;
  }

  add(path: string, text: string): void {
    this.#linesByPath.set(path, text.split(/\r?\n/));
  }

  /** Records the mapping from a file's compiled lines to its source lines. */
  addOrigins(path: string, origins: Origins): void {
    this.#originsByPath.set(path, origins);
  }

  /** Maps a compiled line to its source. Returns null for unknown files and compiler-generated helpers. */
  locateCompiledLine(path: string, line: number): SourceLocation | null {
    const origins = this.#originsByPath.get(path);
    const sourceLine = origins === undefined ? line : origins[line - 1]?.line;
    return sourceLine !== undefined && this.#linesByPath.has(path) ? this.locateLine(path, sourceLine) : null;
  }

  /** @param line - counts from 1 */
  locateLine(path: string, line: number): SourceLocation {
    const text = this.#linesByPath.get(path)?.[line - 1] ?? "";
    return { file: displayPath(path, this.#directory), line, ...(text.trim() !== "" && { text }) };
  }

  /** Returns the first line that contains a text. */
  locateText(path: string, text: string): SourceLocation {
    const index = this.#linesByPath.get(path)?.findIndex((line) => line.includes(text)) ?? 0;
    return this.locateLine(path, Math.max(index, 0) + 1);
  }

  /**
   * Returns a function that finds an error's source line. It tries the stack trace first, then searches
   * `path` for the failing property's name.
   */
  createLocate(path: string): Locate {
    return (part, stack) => this.#locateThrown(stack) ?? this.#locatePart(path, part);
  }

  /** Returns the innermost frame of a stack that is in these files, or null if there is none. */
  #locateThrown(stack: string): SourceLocation | null {
    const locations = parseStack(stack).map(({ file, line }) => this.locateCompiledLine(file, line));
    return locations.find((location) => location !== null) ?? null;
  }

  /**
   * Finds the line that defines a workload property, such as `model.step`. Searches for `model` first, then
   * for `step` from that line on. If a key is missing or defined elsewhere, returns its parent's line.
   */
  #locatePart(path: string, part: DefinitionPath): SourceLocation {
    const lines = this.#linesByPath.get(path) ?? [];
    const findFrom = (start: number, pattern: RegExp): number =>
      lines.findIndex(
        (line, index) => index >= start && !/^\s*(\/\/|\/?\*\s)/.test(line) && pattern.test(line),
      );
    const callIndex = findFrom(0, /defineWorkload\s*[(<]/);
    let found = callIndex >= 0 ? callIndex : Math.max(findFrom(0, /\bexport\b/), 0);
    for (const key of part) {
      const escaped = key.replaceAll(/[^\w-]/g, ".");
      const next = findFrom(found, new RegExp(String.raw`(?<![\w.-])${escaped}["']?\s*[:(,]`));
      if (next < 0) break;
      found = next;
    }
    return this.locateLine(path, found + 1);
  }
}
