/**
 * Caches built programs and passed self-tests, keyed by a hash of their inputs.
 *
 * An entry appears or is replaced atomically, so concurrent commands need no lock. The cache only saves
 * time: if it cannot be read or written, the program is built again.
 */
import { mkdirSync, readdirSync, readFileSync, rmSync, statSync, utimesSync } from "node:fs";
import { dirname, join } from "node:path";
import { cacheFolder, homeFolder } from "@gossip-glomers/maelstrom";
import { statIfPresent, writeAtomically } from "@gossip-glomers/trace/file-system";

/** Enough for about 50 builds. */
const DEFAULT_CAPACITY_BYTES = 256 * 2 ** 20;

/** `programs` contains the built executables. */
type CacheName = "go" | "packages" | "programs" | "python" | "rust" | "typescript";

/** Returns a folder beside Maelstrom's in the user's cache, such as `~/.cache/glomers/go`. */
export function findCacheFolder(name: CacheName, env: NodeJS.ProcessEnv = process.env): string {
  const maelstromFolder = cacheFolder({ env, platform: process.platform, home: homeFolder() });
  return join(dirname(maelstromFolder), name);
}

/**
 * Whether a file in our cache is present. An empty file counts as missing: we do not sync our writes, so a power
 * loss can leave a new file without its content.
 */
export function isCached(path: string): boolean {
  return (statIfPresent(path)?.size ?? 0) > 0;
}

export class BuildCache {
  readonly #folder: string;
  readonly #capacityBytes: number;

  constructor(folder: string, capacityBytes: number = DEFAULT_CAPACITY_BYTES) {
    this.#folder = folder;
    this.#capacityBytes = capacityBytes;
  }

  read(key: string): Uint8Array | null {
    const path = join(this.#folder, key);
    if (!isCached(path)) return null;
    try {
      // Touch the file, because eviction is by last use.
      utimesSync(path, new Date(), new Date());
      return readFileSync(path);
    } catch {
      return null;
    }
  }

  write(key: string, content: Uint8Array): void {
    this.writeAll(new Map([[key, content]]));
  }

  /** Cheaper than separate writes, each of which scans the whole cache. */
  writeAll(contentsByKey: ReadonlyMap<string, Uint8Array>): void {
    try {
      mkdirSync(this.#folder, { recursive: true });
      for (const [key, content] of contentsByKey) {
        // Skip an entry that cannot fit, because it would evict all the others.
        if (content.length > this.#capacityBytes) continue;
        writeAtomically(join(this.#folder, key), content);
      }
      this.#evictLeastRecentlyUsed();
    } catch {
      // Ignore a full or read-only disk.
    }
  }

  #evictLeastRecentlyUsed(): void {
    const entries = readdirSync(this.#folder).flatMap((name) => {
      const path = join(this.#folder, name);
      const stats = statSync(path, { throwIfNoEntry: false });
      return stats?.isFile() ? [{ path, size: stats.size, usedAtMs: stats.mtimeMs }] : [];
    });
    let totalBytes = 0;
    for (const { path, size } of entries.sort((a, b) => b.usedAtMs - a.usedAtMs)) {
      totalBytes += size;
      if (totalBytes > this.#capacityBytes) rmSync(path, { force: true });
    }
  }
}
