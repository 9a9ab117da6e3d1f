/**
 * Assembles the package `glomers` in `dist`:
 *
 * - the command line, copied from the workbench's build, and the playground's page;
 * - the solutions in `packages/<challenge>`, where `glomers challenges` looks for them;
 * - the libraries in `library`: `@gossip-glomers/protocol` becomes `glomers`, and any other
 *   `@gossip-glomers/x` becomes `glomers/x`.
 *
 * `glomers` does not depend on our other packages, so they are bundled, with common code in shared chunks.
 */
import { cpSync, mkdirSync, readFileSync, realpathSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { copyFolder, listFolder } from "@gossip-glomers/config/stray-files";
import { bin } from "@gossip-glomers/config/tsup";
import { build } from "tsup";
import glomersManifest from "../package.json" with { type: "json" };

const nodeModules = join(import.meta.dirname, "../node_modules");
const packages = Object.keys(glomersManifest.devDependencies)
  .filter((name) => name.startsWith("@gossip-glomers/"))
  .map((name) => {
    // Symbolic links are resolved, or the bundler would include one file twice under different paths.
    const folder = realpathSync(join(nodeModules, name));
    return { folder, manifest: JSON.parse(readFileSync(join(folder, "package.json"), "utf8")) };
  })
  .filter(({ manifest }) => manifest.private !== true && manifest.exports["."]);
const solutions = packages
  .filter(({ manifest }) => manifest.bin)
  .map((solution) => ({ ...solution, outputPath: `packages/${solution.manifest.name.split("/")[1]}` }));
const libraries = packages
  .filter(({ manifest }) => !manifest.bin)
  .map((library) => ({
    ...library,
    outputPath: toGlomersSpecifier(library.manifest.name).replace("glomers", "library"),
  }));

const entryPoints = [
  ...solutions.map(({ folder, outputPath }) => [`${outputPath}/dist/index`, join(folder, "dist/index.js")]),
  ...libraries.flatMap(({ folder, manifest, outputPath }) =>
    Object.values<{ readonly default?: string }>(manifest.exports).flatMap(({ default: file }) =>
      file === undefined
        ? []
        : [[file.replace("./dist", outputPath).replace(/\.js$/, ""), join(folder, file)]],
    ),
  ),
];
await build({
  ...bin(Object.fromEntries(entryPoints)),
  splitting: true,
  minifyWhitespace: true,
  config: false,
});

for (const { folder, manifest, outputPath } of solutions) {
  // Copy `bin.js` instead of bundling it with shared chunks. Its Node version check must run before anything
  // else loads.
  cpSync(join(folder, "dist/bin.js"), `dist/${outputPath}/dist/bin.js`);
  const { name, version, type, bin } = manifest;
  const main = "./dist/index.js";
  writeFileSync(`dist/${outputPath}/package.json`, JSON.stringify({ name, version, type, bin, main }));
}
cpSync(join(import.meta.dirname, "../../../glomers.json"), "dist/glomers.json");
const workbench = join(nodeModules, "@gossip-glomers/workbench/dist");
// Add the page to the workbench's build, because users can install that package too.
cpSync(
  new URL(import.meta.resolve("@gossip-glomers/playground/page")),
  join(workbench, "playground.html.br"),
);
// Skip the workbench's manuals, because the `manuals` task may be rewriting them. This build takes them from
// the source.
const isManual = (path: string): boolean => /\/library\/vendor\/.*\.md$/.test(path);
copyFolder(workbench, "dist", (path) => !isManual(path));
copyTypes(workbench, "dist");
for (const { folder, outputPath } of libraries) copyTypes(join(folder, "dist"), `dist/${outputPath}`);
acceptServersOfProtocol("dist/simulate/api.d.ts");

/**
 * Makes `simulate` accept a server typed against either `glomers` or `@gossip-glomers/protocol`. `Node` has
 * private fields, so TypeScript treats the two equivalent copies as incompatible.
 */
function acceptServersOfProtocol(file: string): void {
  const declarations = [
    readFileSync(file, "utf8").replaceAll(" Server, options:", " ServerOfEitherCopy, options:"),
    "// @ts-ignore: the package may not be installed.",
    'import type { Node as ProtocolNode } from "@gossip-glomers/protocol";',
    "type IfInstalled<T> = { type: unknown } extends { type: T } ? unknown : T;",
    "type ServerOfEitherCopy = (node: Node & IfInstalled<ProtocolNode>) => void;",
    "export {};",
  ];
  writeFileSync(file, `${declarations.join("\n")}\n`);
}

/** Copies declaration files, and rewrites their imports of our packages to those of `glomers`. */
function copyTypes(from: string, to: string): void {
  for (const file of listFolder(from, { recursive: true })) {
    // Skip the templates, because `glomers new --library` projects import the packages by their original
    // names.
    if (!file.endsWith(".d.ts") || file.startsWith("templates/")) continue;
    const text = readFileSync(join(from, file), "utf8");
    mkdirSync(dirname(join(to, file)), { recursive: true });
    writeFileSync(join(to, file), text.replace(/@gossip-glomers\/[\w-]+/g, toGlomersSpecifier));
  }
}

function toGlomersSpecifier(name: string): string {
  return name === "@gossip-glomers/protocol" ? "glomers" : name.replace("@gossip-glomers", "glomers");
}
