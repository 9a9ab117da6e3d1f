/**
 * Editors find a package's sources through a condition in `exports`. Published tarballs must not contain that
 * condition.
 */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { listPackages } from "@gossip-glomers/release/published";
import { root } from "@gossip-glomers/site/documents";
import { expect, test } from "vitest";

const SOURCE_CONDITION = "@gossip-glomers/source";

// `glomers` is assembled from the builds of the others, and has no sources.
const workspaces = listPackages(root)
  .filter(({ folder }) => existsSync(join(folder, "src")))
  .map(({ path, manifest }) => ({ folder: path, ...manifest }));

test.each(workspaces)("each built export of $folder names its source first", ({ folder, exports = {} }) => {
  for (const target of Object.values(exports)) {
    if (typeof target === "string") continue;
    expect(Object.keys(target)[0]).toBe(SOURCE_CONDITION);
    // For a pattern, such as `./src/*.ts`, check the folder.
    const [path = ""] = (target[SOURCE_CONDITION] ?? "").split("*");
    expect(join(root, folder, path)).toSatisfy(existsSync);
  }
});

test.each(workspaces.filter((workspace) => !workspace.private))(
  "$folder publishes all its public exports, without their sources",
  ({ exports = {}, publishConfig }) => {
    // An export that names only a source file is for the tests of other packages, and `internal` for the tester.
    const built = Object.entries(exports).filter(
      ([path, target]) =>
        !path.startsWith("./internal") && (typeof target !== "string" || !target.endsWith(".ts")),
    );
    const withoutSources = JSON.stringify(Object.fromEntries(built), (key, value) =>
      key === SOURCE_CONDITION ? undefined : value,
    );
    // The order of conditions matters, and `toEqual` would ignore it.
    expect(JSON.stringify(publishConfig?.exports)).toBe(withoutSources);
  },
);
