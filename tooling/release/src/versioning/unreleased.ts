import type { Package } from "@manypkg/get-packages";

/** A new package has the version 0.0.0, until Changesets gives it its first one. */
export function isUnreleased({ packageJson }: Package): boolean {
  return packageJson.version === "0.0.0";
}
