/**
 * Builds the playground as one self-contained HTML file. `--parts` prints the sizes, and what each bundle
 * consists of.
 *
 * The order within the page is chosen for a quick first result: styles, fonts, the precomputed runs and the
 * app come first. The worker, the editor, the recorder and the take-home files follow as inert text (see
 * `src/embedded.ts`).
 */
import { hash } from "node:crypto";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { brotliCompressSync, constants, gzipSync } from "node:zlib";
import { licenceNotices } from "@gossip-glomers/config/licence-notices";
import { analyzeMetafile, build } from "esbuild";
import { collectProjectFiles } from "./project-files.ts";
import { LESSON_DEFINES, LESSON_GLOBALS } from "./sources.ts";

const PACKAGE_DIRECTORY = join(import.meta.dirname, "..");
const DIST_DIRECTORY = join(PACKAGE_DIRECTORY, "dist");

/** Quality 11 would save another tenth, but take longer than the rest of the build. */
const BROTLI_PARAMS = { [constants.BROTLI_PARAM_QUALITY]: 9, [constants.BROTLI_PARAM_LGWIN]: 24 };

const showsParts = process.argv.includes("--parts");

interface Bundle {
  readonly js: string;
  readonly css: string;
}

/** @param globalName the global variable that receives the script's exports */
async function bundleForBrowser(entryPoint: string, globalName = ""): Promise<Bundle> {
  const { outputFiles, metafile } = await build({
    entryPoints: [join(PACKAGE_DIRECTORY, entryPoint)],
    bundle: true,
    // tsup leaves bare imports of shared chunks in our packages, which have no side effects.
    logOverride: { "ignored-bare-import": "silent" },
    minify: true,
    write: false,
    metafile: true,
    outdir: "built",
    platform: "browser",
    format: "iife",
    globalName,
    target: "es2022",
    jsx: "automatic",
    jsxImportSource: "preact",
    alias: { "node:util": join(PACKAGE_DIRECTORY, "src/recorder/node-util.ts") },
    define: LESSON_DEFINES,
    plugins: [licenceNotices],
  });
  if (showsParts) console.log(await analyzeMetafile(metafile));
  const getOutput = (extension: string): string =>
    outputFiles.find(({ path }) => path.endsWith(extension))?.text.trim() ?? "";
  return { js: getOutput(".js"), css: getOutput(".css") };
}

/** Returns the `@font-face` rules that the report's build generates. */
function readFontFaces(): string {
  const urls = ["inter.css", "code.css"].map((file) => import.meta.resolve(`@gossip-glomers/report/${file}`));
  return urls.map((url) => readFileSync(new URL(url), "utf8")).join("");
}

/**
 * Escapes a script so that it cannot close its element. Also escapes everything outside ASCII, because a
 * single such character makes the browser parse the whole page more slowly.
 */
function escapeScript(script: string): string {
  return script
    .replaceAll("</script", "<\\/script")
    .replaceAll("<!--", "<\\!--")
    .replace(/[^\0-\x7f]/g, (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, "0")}`);
}

/** Escapes `<` in advance. Otherwise `escapeScript` could insert `\!`, and that escape is invalid in JSON. */
function toEmbeddableJson(value: unknown): string {
  return JSON.stringify(value).replaceAll("<", "\\u003c");
}

/** Embeds text in an element that the browser does not execute. */
function embed(id: string, text: string): string {
  return `<script type="text/plain" id="${id}">${escapeScript(text)}</script>`;
}

function createContentSecurityPolicy(allowedScripts: readonly string[]): string {
  const hashes = allowedScripts.map((script) => `'sha256-${hash("sha256", escapeScript(script), "base64")}'`);
  return [
    // The worker inherits this policy, so the code that it evaluates cannot fetch anything.
    "default-src 'none'",
    // The worker loads its own script from a blob.
    `script-src ${hashes.join(" ")} blob: 'unsafe-eval'`,
    "worker-src data:",
    "style-src 'unsafe-inline'",
    "font-src data:",
    "img-src data:",
    "base-uri 'none'",
    "form-action 'none'",
  ].join("; ");
}

function formatKilobytes(bytes: Uint8Array): string {
  return `${Math.round(bytes.length / 1000)} KB`;
}

// The page's modules run here without the bundler, so they need its globals before they are imported.
Object.assign(globalThis, LESSON_GLOBALS);

// esbuild runs in a separate process, so do this thread's work while it bundles.
const [fontLoader, app, editor, worker, recorder, projectFiles, { precomputeRuns }] = await Promise.all([
  bundleForBrowser("src/fonts.ts"),
  bundleForBrowser("src/main.tsx"),
  bundleForBrowser("src/editor/bundle.ts", "editorBundle"),
  bundleForBrowser("src/worker/main.ts"),
  bundleForBrowser("src/recorder/bundle.ts", "recorderBundle"),
  collectProjectFiles(),
  import("./precompute-runs.ts"),
]);
const fontFaces = readFontFaces();
const favicon = readFileSync(join(PACKAGE_DIRECTORY, "src/favicon.svg"), "base64");
const projectJson = toEmbeddableJson(projectFiles);
const precomputedJson = toEmbeddableJson(await precomputeRuns());

const policy = createContentSecurityPolicy([fontLoader.js, app.js, editor.js]);
const page = [
  '<!doctype html><html lang="en"><head><meta charset="utf-8">',
  "<title>Gossip Glomers: solve the challenges in your browser</title>",
  `<meta http-equiv="Content-Security-Policy" content="${policy}">`,
  '<meta name="description" content="Write a node, watch the network break it, and see which line caused it. Nothing to install.">',
  '<meta name="viewport" content="width=device-width"><meta name="color-scheme" content="light dark">',
  `<link rel="icon" href="data:image/svg+xml;base64,${favicon}">`,
  `<style>${fontFaces}${app.css}</style>`,
  `<script>${escapeScript(fontLoader.js)}</script></head>`,
  '<body><div id="app"><noscript>This page runs your code, for which it needs JavaScript.</noscript></div>',
  embed("precomputed", precomputedJson),
  `<script>${escapeScript(app.js)}</script>`,
  embed("worker", worker.js),
  embed("editor", editor.js),
  embed("recorder", recorder.js),
  embed("project", projectJson),
  "</body></html>",
].join("\n");
const compressedPage = brotliCompressSync(page, { params: BROTLI_PARAMS });

mkdirSync(DIST_DIRECTORY, { recursive: true });
writeFileSync(join(DIST_DIRECTORY, "index.html"), page);
writeFileSync(join(DIST_DIRECTORY, "index.html.br"), compressedPage);

if (showsParts) {
  const parts = {
    app: app.js,
    editor: editor.js,
    worker: worker.js,
    recorder: recorder.js,
    fonts: fontFaces,
    "precomputed runs": precomputedJson,
    "take-home files": projectJson,
  };
  const partSizes = Object.entries(parts).map(([name, text]) => `${name} ${formatKilobytes(gzipSync(text))}`);
  console.log(`page ${formatKilobytes(gzipSync(page))} gzip, ${formatKilobytes(compressedPage)} brotli`);
  console.log(partSizes.join(", "));
}
