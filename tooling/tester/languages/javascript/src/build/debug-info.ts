/** Describes a compiled module to a debugger, so that breakpoints in the user's files bind to it. */
import { pathToFileURL } from "node:url";
import type { DebugInfo, Origin } from "../run/program.ts";

const BASE64_DIGITS = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";

/** A digit holds five bits. Adding this value sets the sixth, which means that more digits follow. */
const VLQ_BASE = 32;

/**
 * This is a separate constant, because tools such as Vite would mistake the whole directive for this file's
 * own.
 */
const MAP_DIRECTIVE = "sourceMappingURL";

/** @param origins - with absolute paths. Absent if the compiled lines match the file's. */
export function createDebugInfo(file: string, origins?: readonly (Origin | undefined)[]): DebugInfo {
  if (origins === undefined) return { file, comment: "" };
  const files = [...new Set(origins.flatMap((origin) => origin?.file ?? []))];
  let previous = { source: 0, line: 1 };
  // The script's first line opens the module's function, and has no origin.
  const lines = [undefined, ...origins].map((origin) => {
    if (origin === undefined) return "";
    const source = files.indexOf(origin.file);
    const segment = [0, source - previous.source, origin.line - previous.line, 0];
    previous = { source, line: origin.line };
    return segment.map(encodeVlq).join("");
  });
  const sources = files.map((path) => pathToFileURL(path).href);
  const map = Buffer.from(JSON.stringify({ version: 3, sources, names: [], mappings: lines.join(";") }));
  return { file, comment: `\n//# ${MAP_DIRECTIVE}=data:application/json;base64,${map.toString("base64")}` };
}

/** Encodes a number for a source map (ECMA-426): the sign in the lowest bit, and five bits per digit. */
function encodeVlq(value: number): string {
  let bits = 2 * Math.abs(value) + Number(value < 0);
  let text = "";
  for (; bits >= VLQ_BASE; bits >>>= 5) text += BASE64_DIGITS.charAt(VLQ_BASE + (bits % VLQ_BASE));
  return text + BASE64_DIGITS.charAt(bits);
}
