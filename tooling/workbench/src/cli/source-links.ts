/** Turns places in the source, such as `node/main.go:38`, into links for a terminal (OSC 8). */
import { existsSync } from "node:fs";
import { resolve } from "node:path";
import { pathToFileURL } from "node:url";

/** The first alternative skips a colour code, whose final letter would otherwise begin a path. */
// biome-ignore lint/suspicious/noControlCharactersInRegex: colour codes start with ESC
const SOURCE_PLACE = /\u001b\[\d+m|(?<=^|[\s("]|\u001b\[\d+m)([\p{L}\d_@+./-]+\.(?:go|[cm]?[jt]s)):\d+/gu;

/**
 * A link always leads to the file that its text names, so a node's text cannot point one elsewhere.
 * @param text - with all other control characters escaped
 */
export function linkSourcePlaces(text: string, directory: string): string {
  return text.replace(SOURCE_PLACE, (place, file: string | undefined) => {
    if (file === undefined) return place;
    const path = resolve(directory, file);
    if (!existsSync(path)) return place;
    return `\u001b]8;;${pathToFileURL(path).href}\u001b\\${place}\u001b]8;;\u001b\\`;
  });
}
