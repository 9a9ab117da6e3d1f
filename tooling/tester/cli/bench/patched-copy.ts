/** Plants bugs in a copy of a program that uses the `protocol` library. */
import { cpSync, mkdirSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";

export type Patch = readonly [file: string, correct: string, wrong: string];

const LIBRARY = "node_modules/@gossip-glomers/protocol";

/**
 * Copies the folder `source` to the new folder `folder`, and applies the patches there.
 * @throws {Error} unless each patch fits in exactly one place
 */
export function writePatchedCopy(source: string, patches: readonly Patch[], folder: string): void {
  cpSync(source, folder, { recursive: true });
  writeFileSync(join(folder, "package.json"), '{ "type": "module" }');
  const link = join(folder, LIBRARY);
  mkdirSync(dirname(link), { recursive: true });
  symlinkSync(join(dirname(import.meta.dirname), LIBRARY), link);
  for (const [file, correct, wrong] of patches) {
    const parts = readFileSync(join(folder, file), "utf8").split(correct);
    if (parts.length !== 2) throw new Error(`${file} must contain this once; update the patch: ${correct}`);
    writeFileSync(join(folder, file), parts.join(wrong));
  }
}
