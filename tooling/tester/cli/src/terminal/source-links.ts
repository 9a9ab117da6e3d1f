/** Turns source locations, such as `node/main.go:38`, into terminal hyperlinks (OSC 8). */
import { existsSync } from "node:fs";
import { resolve } from "node:path";
import { pathToFileURL } from "node:url";
import { stripVTControlCharacters } from "node:util";

/**
 * The first alternative consumes colour codes. Otherwise a code's final `m` could match as the start of a
 * path.
 */
// biome-ignore lint/suspicious/noControlCharactersInRegex: colour codes start with ESC
const SOURCE_PLACE = /\u001b\[\d+m|(?<=^|[\s("]|\u001b\[\d+m)([\p{L}\d_@+./-]+\.[a-zA-Z]\w*):\d+/gu;

const SOURCE_PATH = /(?<=^|[\s("])[\p{L}\d_@+./-]+\.[a-zA-Z]\w*/gu;

/**
 * Links each source location to the file that it names. The target comes from the visible text, so a node's
 * output cannot create a misleading link.
 * @param text - must have its control characters escaped, except for colour codes
 */
export function linkSourcePlaces(text: string, directory: string): string {
  const mentioned = [...new Set(stripVTControlCharacters(text).match(SOURCE_PATH))];
  return text.replace(SOURCE_PLACE, (place, file: string | undefined) => {
    if (file === undefined) return place;
    // Code listings shorten repeated paths, so `main.go` may mean `node/main.go`. Also try every mentioned
    // path that ends in `file`.
    const meanings = [file, ...mentioned.filter((longer) => longer.endsWith(`/${file}`))];
    const [path, ...others] = new Set(meanings.map((name) => resolve(directory, name)).filter(existsSync));
    if (path === undefined || others.length > 0) return place;
    return `\u001b]8;;${pathToFileURL(path).href}\u001b\\${place}\u001b]8;;\u001b\\`;
  });
}
