/**
 * Subsets the page's fonts. This is a separate task, because the workbench embeds Inter in its reports, and
 * must not depend on the page, which contains the solutions.
 *
 * The `fonts` script disables V8's optimizing compiler for WebAssembly, because optimizing the subsetter
 * takes longer than running it.
 */
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fontFace } from "@gossip-glomers/config/fonts";

const DIST_DIRECTORY = join(import.meta.dirname, "../dist");
const MONOSPACE_FILE = "@fontsource/jetbrains-mono/files/jetbrains-mono-latin-400-normal.woff2";

const regular = await fontFace("Inter", 400, "inter-ui/web/Inter-Regular.woff2", import.meta.url);
const semiBold = await fontFace("Inter", 600, "inter-ui/web/Inter-SemiBold.woff2", import.meta.url);
const code = await fontFace("Code", 400, MONOSPACE_FILE, import.meta.url);

mkdirSync(DIST_DIRECTORY, { recursive: true });
writeFileSync(join(DIST_DIRECTORY, "inter.css"), `${regular}${semiBold}`);
writeFileSync(join(DIST_DIRECTORY, "code.css"), code);
