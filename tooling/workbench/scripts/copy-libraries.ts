/** Copies our libraries into `dist/templates`, so that `glomers new --library` needs no registry. */
import { cpSync, existsSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join, relative } from "node:path";
import { relink } from "@gossip-glomers/config/relink";

const SOURCE_MAP_COMMENT = /^\/\/# sourceMappingURL=.*$/m;

const VENDOR = "dist/templates/library/vendor";

for (const library of ["protocol", "kv-client"]) {
  const source = join("node_modules/@gossip-glomers", library);
  const target = join(VENDOR, library);
  const { name, version, type, license, exports, files } = JSON.parse(
    readFileSync(join(source, "package.json"), "utf8"),
  );
  // Source maps would double the size.
  const options = { recursive: true, filter: (path: string) => !path.endsWith(".map") };
  for (const file of files) {
    if (existsSync(join(source, file))) cpSync(join(source, file), join(target, file), options);
  }
  for (const file of readdirSync(target, { recursive: true, encoding: "utf8" })) {
    if (!/\.[jt]s$/.test(file)) continue;
    const path = join(target, file);
    writeFileSync(path, readFileSync(path, "utf8").replace(SOURCE_MAP_COMMENT, ""));
  }
  // The manifest has no dependencies, which npm would look for in the registry. The project lists both packages.
  const manifest = { name, version, type, license, exports };
  // It gets its name in the new project, because publint rejects a nested package.json that has exports.
  writeFileSync(`dist/templates/library/${library}.json`, `${JSON.stringify(manifest, null, 2)}\n`);
}

// The manuals link to sources and pages of this repository, which a new project does not have.
for (const file of readdirSync(VENDOR, { recursive: true, encoding: "utf8" })) {
  if (!file.endsWith(".md")) continue;
  const path = join(VENDOR, file);
  const hasFile = (target: string): boolean =>
    target.startsWith("packages/") && existsSync(join(VENDOR, relative("packages", target)));
  writeFileSync(path, relink(readFileSync(path, "utf8"), { page: join("packages", file), hasFile }));
}
