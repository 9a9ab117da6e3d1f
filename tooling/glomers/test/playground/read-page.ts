import { readFileSync } from "node:fs";
import { join } from "node:path";
import { brotliDecompressSync } from "node:zlib";

/** Returns the playground's page, which the build puts beside the executable. */
export function readPage(): string {
  return brotliDecompressSync(
    readFileSync(join(import.meta.dirname, "../../dist/playground.html.br")),
  ).toString();
}
