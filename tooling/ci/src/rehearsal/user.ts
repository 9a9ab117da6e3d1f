/** Sets up and checks a user's project, which installs our packages from the registry. */
import assert from "node:assert/strict";
import { mkdirSync, readFileSync, realpathSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { type Place, run } from "./run.ts";

export interface Project extends Place {
  readonly manager: "npm" | "pnpm";
}

const SERVER = `import { linKv } from "@gossip-glomers/kv-client";
import type { Node } from "@gossip-glomers/protocol";

export const store = (node: Node) => linKv<number>(node);
`;

const TSC = join(import.meta.dirname, "../../../../node_modules/.bin/tsc");
const TYPE_ROOT = join(import.meta.dirname, "../../node_modules/@types");

export async function installInNewProject(project: Project, names: readonly string[]): Promise<Project> {
  mkdirSync(project.cwd);
  writeFileSync(join(project.cwd, "package.json"), JSON.stringify({ private: true, type: "module" }));
  await run(project, project.manager, "add", ...names);
  return project;
}

/**
 * Installs the latest version of a package, with `place.cwd` as npm's prefix, and checks its bin's version.
 */
export async function installGlobally(place: Place, name: string, bin: string): Promise<void> {
  mkdirSync(place.cwd, { recursive: true });
  await run(place, "npm", "install", "--global", "--prefix", place.cwd, `${name}@latest`);
  const latest = await run(place, "npm", "view", name, "version");
  const printed = await run(place, join(place.cwd, "bin", bin), "--version");
  assert.ok(printed.includes(latest), `${bin} should have the version ${latest}, but says: ${printed}`);
}

export function readInstalledFile({ cwd }: Project, name: string, file: string): string {
  return readFileSync(join(cwd, "node_modules", name, file), "utf8");
}

/** Checks that these packages share the project's copy of protocol, and that a node with kv-client compiles. */
export async function checkOneNodeClass(project: Project, names: readonly string[]): Promise<void> {
  const folders = names.map((name) => realpathSync(join(project.cwd, "node_modules", name)));
  // Node caches what it has resolved, so each check needs a process of its own.
  const resolveProtocol = 'require.resolve("@gossip-glomers/protocol/package.json")';
  const copies = new Set<string>();
  for (const cwd of folders) copies.add(await run({ ...project, cwd }, "node", "-p", resolveProtocol));
  assert.equal(copies.size, 1, `There are several copies of protocol: ${[...copies].join(", ")}`);

  writeFileSync(join(project.cwd, "server.ts"), SERVER);
  const types = ["--types", "node", "--typeRoots", TYPE_ROOT];
  await run(project, TSC, "--noEmit", "--strict", "--module", "nodenext", ...types, "server.ts");
}
