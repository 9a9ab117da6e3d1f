/**
 * Editors find a package's sources through a condition in `exports`. Published tarballs must not contain that
 * condition.
 */
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { listFolder } from "@gossip-glomers/config/stray-files";
import { root } from "@gossip-glomers/site/documents";
import { expect, test } from "vitest";

const SOURCE_CONDITION = "@gossip-glomers/source";

type Exports = Readonly<Record<string, string | Readonly<Record<string, string>>>>;

interface Workspace {
  readonly folder: string;
  readonly private?: boolean;
  readonly exports?: Exports;
  readonly publishConfig?: { readonly exports?: Exports };
}

// `glomers` is assembled from the builds of the others, and has no sources.
const workspaces: readonly Workspace[] = ["packages", "tooling"]
  .flatMap((group) => listFolder(join(root, group)).map((name) => join(group, name)))
  .filter((folder) => existsSync(join(root, folder, "src")))
  .map((folder) => ({ folder, ...JSON.parse(readFileSync(join(root, folder, "package.json"), "utf8")) }));

test.each(workspaces)("each built export of $folder names its source first", ({ folder, exports = {} }) => {
  for (const target of Object.values(exports)) {
    if (typeof target === "string") continue;
    expect(Object.keys(target)[0]).toBe(SOURCE_CONDITION);
    expect(join(root, folder, target[SOURCE_CONDITION] ?? "")).toSatisfy(existsSync);
  }
});

test.each(workspaces.filter((workspace) => !workspace.private))(
  "$folder publishes all its exports, without their sources",
  ({ exports = {}, publishConfig }) => {
    // An export that names only a source file is for the tests of other packages.
    const built = Object.entries(exports).filter(
      ([, target]) => typeof target !== "string" || !target.endsWith(".ts"),
    );
    const withoutSources = JSON.stringify(Object.fromEntries(built), (key, value) =>
      key === SOURCE_CONDITION ? undefined : value,
    );
    // The order of conditions matters, and `toEqual` would ignore it.
    expect(JSON.stringify(publishConfig?.exports)).toBe(withoutSources);
  },
);
