/**
 * Assembles the package `glomers` in `dist`:
 *
 * - the CLI's build, and the playground's page;
 * - the solutions in `packages/<challenge>`, where `glomers challenges` looks for them.
 *
 * `glomers` does not depend on our other packages, so the solutions bundle the libraries, in shared chunks.
 */
import { cpSync, readFileSync, realpathSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { copyFolder } from "@gossip-glomers/config/stray-files";
import { bin } from "@gossip-glomers/config/tsup";
import { build } from "tsup";
import glomersManifest from "../package.json" with { type: "json" };

const nodeModules = join(import.meta.dirname, "../node_modules");
const solutions = Object.keys(glomersManifest.devDependencies)
  .filter((name) => name.startsWith("@gossip-glomers/"))
  .map((name) => {
    // Symbolic links are resolved, or the bundler would include one file twice under different paths.
    const folder = realpathSync(join(nodeModules, name));
    return { folder, manifest: JSON.parse(readFileSync(join(folder, "package.json"), "utf8")) };
  })
  .filter(({ manifest }) => manifest.private !== true && manifest.bin)
  .map((solution) => ({ ...solution, outputPath: `packages/${solution.manifest.name.split("/")[1]}` }));

const entryPoints = solutions.map(({ folder, outputPath }) => [
  `${outputPath}/dist/index`,
  join(folder, "dist/index.js"),
]);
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
const cliBuild = join(nodeModules, "@gossip-glomers/cli/dist");
// Add the page to the CLI's build, because the tests of `play` run that build.
cpSync(new URL(import.meta.resolve("@gossip-glomers/playground/page")), join(cliBuild, "playground.html.br"));
// Skip the CLI's manuals, because the `manuals` task may be rewriting them. This build takes them from
// the source.
const isManual = (path: string): boolean => /\/library\/vendor\/.*\.md$/.test(path);
copyFolder(cliBuild, "dist", (path) => !isManual(path));
