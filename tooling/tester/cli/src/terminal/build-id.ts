/**
 * Identifies a CLI build by a hash of its content. The version is not enough, because all commits between two
 * releases share it. Embedding the commit hash would make every build miss Turborepo's cache.
 */
import { createHash } from "node:crypto";
import { readdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { readIfPresent } from "@gossip-glomers/trace/file-system";

const FILE_NAME = "build-id.txt";

const ID_DIGITS = 12;

/**
 * Paths excluded from the hash. The manuals and the playground are added after the build. Python
 * caches and hidden Finder files may appear at any time.
 */
const OMITTED_PATHS = /\.md$|^playground\.html\.br$|(^|\/)(__pycache__\/|\.)/;

/** Hashes a bundle once, at the end of its build, so that no command has to. */
export function writeBuildId(folder: string): void {
  const hash = createHash("sha256");
  for (const path of readdirSync(folder, { recursive: true, encoding: "utf8" }).sort()) {
    if (path === FILE_NAME || OMITTED_PATHS.test(path) || !statSync(join(folder, path)).isFile()) continue;
    const content = readFileSync(join(folder, path));
    hash.update(`${path}\0${content.length}\0`).update(content);
  }
  writeFileSync(join(folder, FILE_NAME), `${hash.digest("hex").slice(0, ID_DIGITS)}\n`);
}

/** Returns undefined if the folder has no build id. */
export function readBuildId(folder: string): string | undefined {
  return readIfPresent(join(folder, FILE_NAME)).trim() || undefined;
}
