/**
 * Adds the manuals to the libraries that `copy-libraries.ts` has copied, in the `dist` of the current folder.
 *
 * The build task runs this script last, but excludes the manuals from its cache key and cached output.
 * Editing a README therefore causes no rebuild. The separate `manuals` task tracks the manuals, and runs this
 * script again.
 */
import { existsSync, mkdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { dirname, join, relative } from "node:path";
import { listFolder } from "@gossip-glomers/config/stray-files";
import { relink } from "@gossip-glomers/release/relink";

const VENDOR = "dist/templates/library/vendor";
const PACKAGES = "node_modules/@gossip-glomers";

const manuals = ["protocol", "kv-client"].flatMap(listManuals);
for (const manual of manuals) {
  const text = readFileSync(join(PACKAGES, manual), "utf8");
  const target = join(VENDOR, manual);
  mkdirSync(dirname(target), { recursive: true });
  // Rewrite links to repository files that a new project does not contain.
  writeFileSync(target, relink(text, { page: join("packages", manual), hasFile }));
}

/** Lists the Markdown files that a library publishes, as paths that begin with its name. */
function listManuals(library: string): string[] {
  const folder = join(PACKAGES, library);
  const { files }: { files: string[] } = JSON.parse(readFileSync(join(folder, "package.json"), "utf8"));
  const published = files.flatMap((file) => listFiles(join(folder, file)));
  return published.filter((file) => file.endsWith(".md")).map((file) => relative(PACKAGES, file));
}

function listFiles(path: string): string[] {
  if (!existsSync(path)) return [];
  if (!statSync(path).isDirectory()) return [path];
  return listFolder(path, { recursive: true }).map((file) => join(path, file));
}

/** @param path - relative to the repository's root */
function hasFile(path: string): boolean {
  if (!path.startsWith("packages/")) return false;
  const file = relative("packages", path);
  return manuals.includes(file) || existsSync(join(VENDOR, file));
}
