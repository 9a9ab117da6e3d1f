/** Bundles the browser scripts and the style sheet into strings, which every document embeds. */
import { hash } from "node:crypto";
import { fileURLToPath } from "node:url";
import { gzipSync } from "node:zlib";
import { licenceNotices } from "@gossip-glomers/config/licence-notices";
import { build } from "esbuild";
import type { Assets } from "../src/html/assets.ts";

export async function buildAssets(): Promise<Assets> {
  const { outputFiles } = await build({
    entryPoints: {
      page: resolveSource("page/main.tsx"),
      bootstrap: resolveSource("browser/bootstrap.ts"),
      "run-list": resolveSource("browser/refresh-run-list.ts"),
    },
    bundle: true,
    minify: !process.env.PLAIN,
    write: false,
    outdir: "built",
    format: "iife",
    target: "es2022",
    jsx: "automatic",
    jsxImportSource: "preact",
    plugins: [licenceNotices],
  });
  const readOutput = (suffix: string): string =>
    outputFiles.find(({ path }) => path.endsWith(suffix))?.text.trim() ?? "";
  const pageScript = readOutput("page.js");
  return {
    packedPageScript: gzipSync(pageScript).toString("base64"),
    pageScriptHash: hash("sha256", pageScript, "base64"),
    bootstrapScript: readOutput("bootstrap.js"),
    runListScript: readOutput("run-list.js"),
    style: readOutput(".css"),
  };
}

function resolveSource(name: string): string {
  return fileURLToPath(new URL(`../src/${name}`, import.meta.url));
}
