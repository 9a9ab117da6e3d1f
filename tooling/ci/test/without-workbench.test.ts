/** Somebody who keeps only three packages of the tooling can still release all of `packages/`. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { listFolder } from "@gossip-glomers/config/stray-files";
import { root } from "@gossip-glomers/site/documents";
import { describe, expect, test } from "vitest";

interface Manifest {
  readonly name: string;
  readonly scripts: Readonly<Record<string, string>>;
  readonly dependencies?: Readonly<Record<string, string>>;
  readonly devDependencies?: Readonly<Record<string, string>>;
}

const readText = (path: string): string => readFileSync(join(root, path), "utf8");
const readManifest = (folder: string): Manifest => JSON.parse(readText(`${folder}/package.json`));

const packageFolders = listFolder(join(root, "packages")).map((name) => `packages/${name}`);
const keptFolders = [...packageFolders, "tooling/config", "tooling/release", "tooling/scenarios"];
const keptNames = keptFolders.map((folder) => readManifest(folder).name);

/** Lists a script's references to `tooling/`, except those to the packages that are kept. */
function listDeletedPaths(script: string): readonly string[] {
  return script.match(/tooling\/(?!config\/|release\/|\*)[^\s"]+/g) ?? [];
}

test("the tools for a release are installed with the packages that are kept", () => {
  const tools = keptFolders.flatMap((folder) => Object.keys(readManifest(folder).devDependencies ?? {}));
  expect(tools).toEqual(expect.arrayContaining(["@changesets/cli", "publint"]));
});

test.each([".ci/exec", ".ci/prepack", ".ci/postpack", ".ci/ready-to-publish"])(
  "%s runs no other tooling",
  (file) => {
    expect(listDeletedPaths(readText(file))).toEqual([]);
  },
);

test("pnpm-workspace.yaml names no file of the other tooling, without which pnpm would install nothing", () => {
  expect(listDeletedPaths(readText("pnpm-workspace.yaml").replace(/#.*/g, ""))).toEqual([]);
});

describe.each(keptFolders)("%s", (folder) => {
  const { scripts, dependencies, devDependencies } = readManifest(folder);

  test("depends on no package of the other tooling", () => {
    const ranges = Object.entries({ ...dependencies, ...devDependencies });
    const inWorkspace = ranges.filter(([, range]) => range.startsWith("workspace:"));
    expect(inWorkspace.filter(([name]) => !keptNames.includes(name))).toEqual([]);
  });

  test("has no script that names a file of the other tooling", () => {
    expect(Object.values(scripts).flatMap(listDeletedPaths)).toEqual([]);
  });
});
