/**
 * Subsets the fonts of the report's page and the playground, as `@font-face` rules with data URLs.
 *
 * The build runs this script without V8's optimizing compiler for WebAssembly, because optimizing the
 * subsetter takes longer than running it.
 */
import { readFileSync, writeFileSync } from "node:fs";
import subsetFont from "subset-font";

/** The subset covers our own texts. Other characters in a node's output fall back to the reader's fonts. */
const PRINTABLE_ASCII = [...Array(95).keys()].map((code) => String.fromCharCode(32 + code)).join("");
const OTHER_CHARACTERS = "\u00a0·×µ–—‘’“”…→←−≤≥äöüßéèáà";

/**
 * The IDs of the copyright and licence entries in the font's name table. The licence requires us to keep
 * them.
 */
const LICENCE_NAME_IDS = [0, 13, 14];

const MONOSPACE_FILE = "@fontsource/jetbrains-mono/files/jetbrains-mono-latin-400-normal.woff2";

const regular = await createFontFace("Inter", 400, "inter-ui/web/Inter-Regular.woff2");
const semiBold = await createFontFace("Inter", 600, "inter-ui/web/Inter-SemiBold.woff2");
writeFileSync("dist/inter.css", `${regular}${semiBold}`);
writeFileSync("dist/code.css", await createFontFace("Code", 400, MONOSPACE_FILE));

/** @param file - the font's module specifier */
async function createFontFace(family: string, weight: number, file: string): Promise<string> {
  const font = await subsetFont(
    readFileSync(new URL(import.meta.resolve(file))),
    PRINTABLE_ASCII + OTHER_CHARACTERS,
    {
      targetFormat: "woff2",
      keepFeatures: ["kern", "tnum"],
      preserveNameIds: LICENCE_NAME_IDS,
    },
  );
  const source = `url(data:font/woff2;base64,${font.toString("base64")})`;
  return `@font-face{font-family:${family};font-weight:${weight};src:${source}}`;
}
