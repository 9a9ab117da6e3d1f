/** Builds what GitHub Pages serves: the playground as `dist/index.html`, and the manual in `dist/manual`. */
import { cpSync, existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { copyFolder, listFolder } from "@gossip-glomers/config/stray-files";
import { build } from "vitepress";
import { root } from "../src/documents.ts";
import { writeApi } from "./api.ts";
import { listDeadLinks } from "./dead-links.ts";
import { pages } from "./pages.ts";

for (const folder of ["pages", "dist"]) rmSync(folder, { recursive: true, force: true });

const pictureFolders = ["docs", ...listFolder(join(root, "packages")).map((name) => `packages/${name}/docs`)];
for (const folder of pictureFolders.filter((path) => existsSync(join(root, path)))) {
  copyFolder(join(root, folder), join("pages", folder), (path) => !path.endsWith(".md"));
}
for (const { path, text } of pages) {
  mkdirSync(join("pages", dirname(path)), { recursive: true });
  writeFileSync(join("pages", path), text);
}
cpSync("index.md", "pages/index.md");
cpSync(join(root, "docs/pictures/failure.svg"), "pages/public/failure.svg");
await writeApi("pages/api");

await build();
// Add the link to the manual here, because `glomers play` serves the same page without a manual.
const playground = readFileSync(
  new URL(import.meta.resolve("@gossip-glomers/playground/index.html")),
  "utf8",
);
writeFileSync(
  "dist/index.html",
  playground.replace("<title>", '<link rel="help" href="manual/index.html">$&'),
);
// VitePress's own page for this has relative URLs, which break at any other depth.
cpSync("404.html", "dist/404.html");

const deadLinks = listDeadLinks("dist");
if (deadLinks.length > 0) throw new Error(`These links lead nowhere:\n${deadLinks.join("\n")}`);
