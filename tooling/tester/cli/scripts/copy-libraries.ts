/** Copies our libraries into `dist/templates`, so that `glomers new --library` needs no registry. */
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { copyFolder, listFolder } from "@gossip-glomers/config/stray-files";

const SOURCE_MAP_COMMENT = /^\/\/# sourceMappingURL=.*$/m;

const VENDOR = "dist/templates/library/vendor";

for (const library of ["protocol", "kv-client"]) {
  const source = join("node_modules/@gossip-glomers", library);
  const target = join(VENDOR, library);
  const { name, version, type, license, publishConfig, files } = JSON.parse(
    readFileSync(join(source, "package.json"), "utf8"),
  );
  // Skip source maps, which would double the size, and manuals, which `copy-manuals.ts` copies.
  const isWanted = (path: string): boolean => !/\.(map|md)$/.test(path);
  for (const file of files) {
    if (existsSync(join(source, file))) copyFolder(join(source, file), join(target, file), isWanted);
  }
  for (const file of listFolder(target, { recursive: true })) {
    if (!/\.[jt]s$/.test(file)) continue;
    const path = join(target, file);
    writeFileSync(path, readFileSync(path, "utf8").replace(SOURCE_MAP_COMMENT, ""));
  }
  // Omit the dependencies, or npm would look for them in the registry. The new project lists both packages
  // itself.
  const manifest = { name, version, type, license, exports: publishConfig.exports };
  // The file becomes package.json only in the new project, because publint rejects a nested package.json with
  // exports.
  writeFileSync(`dist/templates/library/${library}.json`, `${JSON.stringify(manifest, null, 2)}\n`);
}
