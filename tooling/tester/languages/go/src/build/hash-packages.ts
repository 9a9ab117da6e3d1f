import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import { ifAccessible } from "@gossip-glomers/trace/file-system";
import { type GoPackage, type GoProject, listInputFiles } from "./project.ts";
import { BUILD_SETTINGS } from "./toolchain.ts";

/**
 * Hashes all inputs that affect how these packages compile.
 *
 * @param otherInputs - must be JSON-serializable
 */
export function hashPackages(
  { toolchain }: GoProject,
  packages: readonly GoPackage[],
  otherInputs: readonly unknown[],
): string {
  const hash = createHash("sha256");
  const settings = BUILD_SETTINGS.map((name) => toolchain.settings[name]);
  hash.update(JSON.stringify([settings, packages, otherInputs]));
  for (const file of packages.flatMap(listInputFiles)) {
    // A missing file counts as empty, because some editors briefly delete a file while saving.
    const content = ifAccessible(() => readFileSync(file)) ?? new Uint8Array(0);
    hash.update(`${content.length}\n`).update(content);
  }
  return hash.digest("hex");
}
