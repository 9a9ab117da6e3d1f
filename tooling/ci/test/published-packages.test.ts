/** Rules for the manifest and the page of every published package, also of one that is added later. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { removeUnpublishedNote } from "@gossip-glomers/release/packed-pages";
import { listSolutions, publishedPackages } from "@gossip-glomers/release/published";
import { root } from "@gossip-glomers/site/documents";
import { describe, expect, test } from "vitest";
import { findRegistryInstall } from "../src/documented-installs.ts";

const packages = publishedPackages(root).map((published) => ({
  ...published,
  name: published.manifest.name,
}));

describe.each(packages)("$name", ({ name, manifest, folder }) => {
  const page = removeUnpublishedNote(readFileSync(join(folder, "README.md"), "utf8"));

  // A regular dependency on protocol would install a second `Node` class. A regular dependency on kv-client
  // would stop npm from upgrading protocol.
  test("has our libraries in peerDependencies and devDependencies, and not in dependencies", () => {
    const dependencies = Object.keys(manifest.dependencies ?? {});
    expect(dependencies.filter((dependency) => dependency.startsWith("@gossip-glomers/"))).toEqual([]);
  });

  test(`has a README that says \`npm install ${name}\`, and needs no clone for that`, () => {
    expect(page).toMatch(new RegExp(`npm install (--[\\w-]+ )*${name}(?![\\w/-])`));
    expect(page).not.toMatch(/\b(a|your|built) clone\b|\$GLOMERS\b|Not on npm/i);
  });

  test("names its peers in that command, since Yarn 1 and --legacy-peer-deps install none", () => {
    const peers = Object.keys(manifest.peerDependencies ?? {});
    const requiredPeers = peers.filter((peer) => manifest.peerDependenciesMeta?.[peer]?.optional !== true);
    expect(findRegistryInstall(page, name).split(" ")).toEqual(expect.arrayContaining(requiredPeers));
  });
});

test("every package of packages/ that has a bin is run on Maelstrom", () => {
  const withBins = packages.filter(
    ({ manifest, folder }) => manifest.bin !== undefined && folder.startsWith(join(root, "packages")),
  );
  expect(listSolutions(root).map(({ folder }) => folder)).toEqual(withBins.map(({ folder }) => folder));
});

// A project from `glomers new --library` keeps its copy of the library when the CLI is upgraded.
test("glomers installs beside any version of the library", () => {
  const glomers = packages.find(({ name }) => name === "glomers");
  expect(glomers?.manifest.peerDependencies).toEqual({ "@gossip-glomers/protocol": "*" });
});
