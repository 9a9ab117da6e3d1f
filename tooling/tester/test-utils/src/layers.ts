/** Checks that the folders of a package form layers. */
import { readFileSync } from "node:fs";
import { dirname, join, sep } from "node:path";
import { listFolder } from "@gossip-glomers/config/stray-files";

/**
 * Lists each source file that belongs to no layer, and each import from a higher layer, even of a type.
 *
 * @param layers - the entries of the folder, from the lowest layer to the highest
 */
export function listLayerViolations(folder: string, layers: readonly string[]): readonly string[] {
  const getRank = (file: string): number => layers.indexOf(file.split(sep)[0] ?? "");
  const violations: string[] = [];
  for (const file of listFolder(folder, { recursive: true })) {
    if (!file.endsWith(".ts") || /\.(test|fixture)\.ts$/.test(file)) continue;
    if (getRank(file) < 0) violations.push(`${file} belongs to no layer`);
    const text = readFileSync(join(folder, file), "utf8");
    for (const [, path = ""] of text.matchAll(/(?:from |import[ (])"(\.[^"]*\.ts)"/g)) {
      const target = join(dirname(file), path);
      if (getRank(target) > getRank(file)) violations.push(`${file} imports ${target}`);
    }
  }
  return violations;
}
