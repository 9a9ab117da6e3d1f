/**
 * Follows steps 1 to 4 of "Add a solution" in development.md. The commands come from the page. They run in a
 * temporary workspace whose only package is the new one, so that they cannot change the checkout.
 */
import { mkdirSync, readFileSync, realpathSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { basename, delimiter, dirname, join } from "node:path";
import { copyFolder, listFolder } from "@gossip-glomers/config/stray-files";
import { documents, root } from "@gossip-glomers/site/documents";
import { createProject, writeFiles } from "@gossip-glomers/test-utils/create-project";
import { expect, test } from "vitest";
import { runProgram } from "./run-program.ts";

const ORIGINAL = "packages/echo";
const SOLUTION = "packages/pn-counter";
const CLI = "tooling/glomers/dist/bin.js";

const ROOT_FILES = [
  ".gitignore",
  "biome.json",
  "glomers",
  "package.json",
  "pnpm-lock.yaml",
  "pnpm-workspace.yaml",
  "turbo.json",
];

const SERVER = `import { message, type Node, pnCounter } from "@gossip-glomers/protocol";

const announce = message<{ readonly deltas: readonly number[] }>("announce");

export function server(node: Node): void {
  const own: number[] = [];
  const others = new Map<string, readonly number[]>();
  node.serve(pnCounter, {
    add: ({ delta }) => own.push(delta),
    read: () => ({ value: [own, ...others.values()].flat().reduce((sum, delta) => sum + delta, 0) }),
  });
  node.on(announce, ({ deltas }, { src }) => {
    if (deltas.length > (others.get(src)?.length ?? 0)) others.set(src, deltas);
  });
  node.onInit(() => {
    node.every(1000, () => {
      for (const peer of node.peers) node.send(peer, announce, { deltas: own });
    });
  });
}
`;

const SERVER_TEST = `import { pnCounter } from "@gossip-glomers/protocol";
import { cluster } from "@gossip-glomers/protocol/testing";
import { expect, test } from "vitest";
import { server } from "./index.ts";

test("an add reaches the other node", async () => {
  const { node, advance } = await cluster(server, { nodes: 2 });
  await node("n0").request("c1", pnCounter.add, { delta: -3 });
  await advance(2000);
  expect(await node("n1").request("c2", pnCounter.read, {})).toEqual({ value: -3 });
});
`;

/** The edits of step 3. Each applies only if the step quotes its file. */
const EDITS = [{ file: "src/bin.ts", from: "glomers-echo", to: "glomers-pn-counter" }];

const page = documents.find(({ path }) => path === "docs/internals/development.md")?.text ?? "";
const recipe = page.split(/^#+ /m).find((section) => section.startsWith("Add a solution\n")) ?? "";
const [, copyStep = "", manifestStep = "", sourceStep = "", checkStep = ""] = recipe.split(/^\d\. /m);

function listCodeLines(step: string): string[] {
  const block = /```.*\n([^`]+)```/.exec(step)?.[1];
  if (block === undefined) throw new Error(`This step has no code block: ${step}`);
  return block
    .trim()
    .split("\n")
    .map((line) => line.trim());
}

function isQuoted(code: string): boolean {
  return sourceStep.includes(`\`${code}\``);
}

/** Links an installed or built path of the checkout into the workspace. */
function link(target: string, path: string): void {
  mkdirSync(dirname(path), { recursive: true });
  symlinkSync(realpathSync(join(root, target)), path);
}

function createWorkspace(): string {
  const workspace = createProject({});
  const lintPlugins = readFileSync(join(root, "biome.json"), "utf8").match(/[^"]+\.grit/g) ?? [];
  for (const path of [...ROOT_FILES, ...lintPlugins]) copyFolder(join(root, path), join(workspace, path));
  // Only the packages that are missing here use Changesets, and most of the catalog.
  const knip = JSON.parse(readFileSync(join(root, "knip.json"), "utf8"));
  writeFiles(workspace, {
    "knip.json": { ...knip, exclude: ["catalog"], ignoreDependencies: ["@changesets/cli"] },
  });
  // Link each tool separately, because some of them write caches into `node_modules`.
  const tools = listFolder(join(root, "node_modules")).filter((name) => !name.startsWith("."));
  for (const name of [".bin", ...tools]) link(`node_modules/${name}`, join(workspace, "node_modules", name));
  link(CLI, join(workspace, CLI));
  return workspace;
}

async function run(command: string, workspace: string): Promise<void> {
  const env = {
    HOME: workspace,
    PATH: [join(workspace, "node_modules/.bin"), process.env.PATH].join(delimiter),
    PNPM_CONFIG_VERIFY_DEPS_BEFORE_RUN: "false",
    TURBO_NO_UPDATE_NOTIFIER: "1",
    TURBO_TELEMETRY_DISABLED: "1",
  };
  const { code, output } = await runProgram("bash", ["-ec", command], { cwd: workspace, env });
  expect(code, `${command}\n${output}`).toBe(0);
}

async function copyOriginal(workspace: string): Promise<void> {
  const original = join(workspace, ORIGINAL);
  copyFolder(join(root, ORIGINAL), original, (path) => basename(path) !== "node_modules");
  for (const command of listCodeLines(copyStep)) await run(command, workspace);
  rmSync(original, { recursive: true });
}

function adaptSources(folder: string): void {
  writeFiles(folder, {
    "src/server.ts": SERVER,
    "src/server.test.ts": SERVER_TEST,
    "README.md": "# A counter\n",
  });
  for (const { file, from, to } of EDITS) {
    if (!isQuoted(file)) continue;
    writeFileSync(join(folder, file), readFileSync(join(folder, file), "utf8").replace(from, to));
  }
}

function readFiles(folder: string): Map<string, string> {
  const entries = listFolder(folder, { recursive: true }).filter((path) => path !== "src");
  return new Map(entries.map((path) => [path, readFileSync(join(folder, path), "utf8")]));
}

/** Returns the dependencies that remain: the types, and whatever the solution's files refer to. */
function adaptManifest(folder: string): string[] {
  const files = readFiles(folder);
  const manifest = JSON.parse(files.get("package.json") ?? "");
  files.delete("package.json");
  const sources = [...files.values()].join("\n");
  const isUsed = (name: string): boolean => name.startsWith("@types/") || sources.includes(`"${name}`);
  const dependencies = Object.entries(manifest.devDependencies).filter(([name]) => isUsed(name));
  writeFiles(folder, {
    "package.json": {
      ...manifest,
      name: "@gossip-glomers/pn-counter",
      version: "0.0.0",
      description: "A counter that can grow and shrink.",
      keywords: ["counter"],
      bin: { "glomers-pn-counter": "./dist/bin.js" },
      scripts: { ...manifest.scripts, ...JSON.parse(`{${listCodeLines(manifestStep).join("")}}`) },
      devDependencies: Object.fromEntries(dependencies),
    },
  });
  return dependencies.map(([name]) => name);
}

/** Replaces `pnpm install`, which may need the network, with links to the original's dependencies. */
function install(folder: string, dependencies: readonly string[]): void {
  for (const name of [".bin", ...dependencies]) {
    link(`${ORIGINAL}/node_modules/${name}`, join(folder, "node_modules", name));
  }
}

test("the recipe explains every source file that it copies", async () => {
  const workspace = createWorkspace();
  await copyOriginal(workspace);
  const copied = listFolder(join(workspace, SOLUTION, "src")).map((name) => `src/${name}`);
  expect(copied.filter((file) => !isQuoted(file))).toEqual([]);
});

test("the recipe leaves nothing of echo in the new solution", async () => {
  const workspace = createWorkspace();
  const folder = join(workspace, SOLUTION);
  await copyOriginal(workspace);
  adaptSources(folder);
  adaptManifest(folder);
  const lines = [...readFiles(folder)].flatMap(([path, text]) =>
    text.split("\n").map((line) => `${path}: ${line}`),
  );
  expect(lines.filter((line) => /echo|challenge 1|this challenge/i.test(line))).toEqual([]);
});

test("the new solution passes the recipe's checks", async () => {
  const workspace = createWorkspace();
  const folder = join(workspace, SOLUTION);
  await copyOriginal(workspace);
  adaptSources(folder);
  const dependencies = adaptManifest(folder);
  for (const command of listCodeLines(checkStep)) {
    if (command.startsWith("pnpm install")) install(folder, dependencies);
    // The page suggests this flag for a first try.
    else if (command.startsWith("./glomers sweep")) await run(`${command} --seeds 3`, workspace);
    else await run(command, workspace);
  }
});
