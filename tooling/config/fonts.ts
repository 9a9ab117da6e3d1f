/** Embeds a subset of a font in a page, as an `@font-face` rule with a data URL. */
/// <reference path="./subset-font.d.ts" />
import { readFile } from "node:fs/promises";
import { createRequire } from "node:module";
import subsetFont from "subset-font";

/** The subset covers our own texts. Other characters in a node's output fall back to the reader's fonts. */
const PRINTABLE_ASCII = [...Array(95).keys()].map((code) => String.fromCharCode(32 + code)).join("");
const OTHER_CHARACTERS = "\u00a0\u2009·×µ–—‘’“”…→←−≤≥äöüßéèáà";

/**
 * The IDs of the copyright and licence entries in the font's name table. The licence requires us to keep
 * them.
 */
const LICENCE_NAME_IDS = [0, 13, 14];

/**
 * @param file - the font's module specifier
 * @param from - the `import.meta.url` of the module that depends on the font's package
 */
export async function fontFace(family: string, weight: number, file: string, from: string): Promise<string> {
  const font = await subsetFont(
    await readFile(createRequire(from).resolve(file)),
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
