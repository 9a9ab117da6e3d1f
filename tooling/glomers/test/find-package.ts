import { createRequire } from "node:module";
import { dirname } from "node:path";

/** Returns the folder of a dependency, such as `kafka`. */
export function findPackage(name: string): string {
  return dirname(createRequire(import.meta.url).resolve(`@gossip-glomers/${name}/package.json`));
}
