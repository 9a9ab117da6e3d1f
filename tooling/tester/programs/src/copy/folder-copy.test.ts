import {
  chmodSync,
  existsSync,
  lstatSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  realpathSync,
  rmSync,
  statSync,
  symlinkSync,
  truncateSync,
  writeFileSync,
} from "node:fs";
import { dirname, join, relative } from "node:path";
import { createProject, type Files, writeFiles } from "@gossip-glomers/test-utils/create-project";
import { expect, it } from "vitest";
import { takeCopy } from "./folder-copy.ts";
import { planCopy } from "./plan-copy.ts";

/** The user works in `mine`. */
function createUser(files: Files) {
  const parent = createProject({ "mine/node.py": "code", ...files });
  const folder = join(parent, "mine");
  const saved = createProject({});
  async function take() {
    const { root, release } = await takeCopy(await planCopy(folder, []));
    return { root, path: join(root, folder), release: () => release(saved) };
  }
  return { parent, folder, saved, take };
}

function describeCopy(path: string) {
  const code = join(path, "node.py");
  return {
    names: [readdirSync(path).sort(), readdirSync(dirname(path)).sort()],
    code: existsSync(code) && read(code),
    mode: statSync(path).mode,
  };
}

function read(...segments: string[]): string {
  return readFileSync(segments.join("/"), "utf8");
}

it("copies hidden and ignored files, links installed packages, and skips stored runs", async () => {
  const user = createUser({
    "mine/.env": "secret",
    "mine/.gitignore": "data",
    "mine/data/n0": "state",
    "mine/.git/HEAD": "",
    "mine/app/node_modules/a/index.js": "",
    "mine/env/pyvenv.cfg": "",
    "mine/target/CACHEDIR.TAG": "",
    "mine/store/echo/20300101T000000.000Z/history.edn": "",
    "config/dev.json": "settings",
  });
  const { path } = await user.take();
  for (const name of [".env", "data/n0"]) expect(realpathSync(join(path, name))).toBe(join(path, name));
  for (const name of [".git", "app/node_modules", "env", "target"]) {
    expect(realpathSync(join(path, name))).toBe(join(user.folder, name));
  }
  expect(readdirSync(join(path, "store/echo"))).toEqual([]);
  expect(read(path, "../config/dev.json")).toBe("settings");
});

it("copies the cache in node_modules, so that a node can clear it, and links the packages beside it", async () => {
  const user = createUser({
    "mine/node_modules/.cache/node/state": "kept",
    "mine/node_modules/a/index.js": "",
  });
  const first = await user.take();
  expect(realpathSync(join(first.path, "node_modules/a"))).toBe(join(user.folder, "node_modules/a"));
  rmSync(join(first.path, "node_modules/.cache"), { recursive: true });
  await first.release();
  const second = await user.take();
  for (const path of [user.folder, second.path])
    expect(read(path, "node_modules/.cache/node/state")).toBe("kept");
});

it("links the whole of a node_modules that Deno manages", async () => {
  const user = createUser({ "mine/node_modules/.cache/state": "", "mine/node_modules/.deno/.deno.lock": "" });
  const { path } = await user.take();
  expect(realpathSync(join(path, "node_modules"))).toBe(join(user.folder, "node_modules"));
});

it("keeps a link into the folder inside the copy, even if the link is absolute", async () => {
  const user = createUser({ "mine/data/n0": "" });
  symlinkSync("data", join(user.folder, "relative"));
  symlinkSync(join(user.folder, "data"), join(user.folder, "absolute"));
  const { path } = await user.take();
  for (const name of ["relative", "absolute"])
    expect(realpathSync(join(path, name))).toBe(join(path, "data"));
});

it("copies an outside file that the folder links to, so that a write leaves the original intact", async () => {
  const user = createUser({ "shared/state.txt": "real" });
  symlinkSync("../shared/state.txt", join(user.folder, "relative"));
  symlinkSync(join(user.parent, "shared/state.txt"), join(user.folder, "absolute"));
  symlinkSync("absolute", join(user.folder, "indirect"));
  await (await user.take()).release();
  writeFiles(user.parent, { "shared/state.txt": "edited" });
  const { path } = await user.take();
  for (const name of ["relative", "indirect"]) {
    expect(read(path, name)).toBe("edited");
    writeFileSync(join(path, name), "lost");
  }
  expect(read(path, "absolute")).toBe("lost");
  expect(read(user.parent, "shared/state.txt")).toBe("edited");
});

it("keeps a link to outside code, whose imports lie beside the original", async () => {
  const user = createUser({ "lib/a.mjs": "", "lib/a.jar": "", "lib/tool": "" });
  chmodSync(join(user.parent, "lib/tool"), 0o755);
  const names = ["a.mjs", "a.jar", "tool"];
  for (const name of names) symlinkSync(`../lib/${name}`, join(user.folder, name));
  const { path } = await user.take();
  for (const name of names) expect(realpathSync(join(path, name))).toBe(join(user.parent, "lib", name));
});

it("lets only the user open a copy", async () => {
  const { root } = await createUser({}).take();
  for (const folder of [root, dirname(root)]) expect(statSync(folder).mode & 0o777).toBe(0o700);
});

it("gives concurrent runs separate copies", async () => {
  const user = createUser({});
  await (await user.take()).release();
  const [first, second] = await Promise.all([user.take(), user.take()]);
  expect(first.root).not.toBe(second.root);
});

it("reuses an unchanged copy, and applies the user's edits without following the links that they replace", async () => {
  const user = createUser({ "mine/old/a": "", "mine/kept": "", "shared/a": "shared" });
  symlinkSync(join(user.parent, "shared"), join(user.folder, "lib"));
  const first = await user.take();
  const { ino } = statSync(join(first.path, "kept"));
  await first.release();

  rmSync(join(user.folder, "lib"));
  rmSync(join(user.folder, "old"), { recursive: true });
  symlinkSync(join(user.parent, "shared"), join(user.folder, "old"));
  writeFiles(user.folder, { "node.py": "edited", "lib/a": "own", "../added": "added" });
  const { root, path } = await user.take();
  expect(root).toBe(first.root);
  expect(statSync(join(path, "kept")).ino).toBe(ino);
  const names = ["node.py", "lib/a", "old/a", "../added"];
  expect(names.map((name) => read(path, name))).toEqual(["edited", "own", "shared", "added"]);
  expect(read(user.parent, "shared/a")).toBe("shared");
});

it("copies again only what the nodes changed, and never follows a link that replaced a folder", async () => {
  const user = createUser({ "mine/kept": "", "mine/data/a": "mine", "shared/a": "shared" });
  const first = await user.take();
  const { ino, ctimeMs } = statSync(join(first.path, "kept"));
  writeFiles(first.path, { "__pycache__/node.pyc": "", "node.py": "lost" });
  rmSync(join(first.path, "data"), { recursive: true });
  symlinkSync(join(user.parent, "shared"), join(first.path, "data"));
  await first.release();

  const { path } = await user.take();
  expect(statSync(join(path, "kept"))).toMatchObject({ ino, ctimeMs });
  expect(readdirSync(path).sort()).toEqual(["data", "kept", "node.py"]);
  expect([read(path, "node.py"), read(path, "data/a")]).toEqual(["code", "mine"]);
  expect(read(user.parent, "shared/a")).toBe("shared");
});

it.each<[string, (path: string) => void]>([
  ["overwrote a file", (path) => writeFileSync(join(path, "node.py"), "lost")],
  ["deleted a file", (path) => rmSync(join(path, "node.py"))],
  ["created a folder named like a stored run", (path) => mkdirSync(join(path, "20300101T000000.000Z"))],
  ["created a file above the folder", (path) => writeFileSync(join(path, "../lock"), "")],
  ["changed a folder's permissions", (path) => chmodSync(path, 0o711)],
])("restores a copy whose nodes %s, and deletes nothing behind its links", async (_, change) => {
  const user = createUser({ "mine/node_modules/a": "package", "shared/a": "shared" });
  symlinkSync(join(user.parent, "shared"), join(user.folder, "lib"));
  const first = await user.take();
  const clean = describeCopy(first.path);
  change(first.path);
  expect(describeCopy(first.path)).not.toEqual(clean);
  await first.release();
  expect(describeCopy((await user.take()).path)).toEqual(clean);
  const names = ["mine/node.py", "mine/node_modules/a", "shared/a"];
  expect(names.map((name) => read(user.parent, name))).toEqual(["code", "package", "shared"]);
});

it("saves only the files that the nodes wrote", async () => {
  const user = createUser({ "mine/.env": "secret" });
  const { path, release } = await user.take();
  writeFiles(path, { "logs/n0.log": "log" });
  symlinkSync(user.folder, join(path, "link"));
  await release();
  expect(readdirSync(user.saved, { recursive: true })).toEqual(["logs", "logs/n0.log"]);
  expect(lstatSync(join(user.folder, ".env")).isFile()).toBe(true);
});

it("has neither a copy of an omitted entry nor a link to it", async () => {
  const user = createUser({ "mine/videos/a.mp4": "", "mine/videos/list.txt": "" });
  truncateSync(join(user.folder, "videos/a.mp4"), 501 * 2 ** 20);
  expect(readdirSync(join((await user.take()).path, "videos"))).toEqual(["list.txt"]);
});

/** Creates links, given by their paths in `folder`. */
function createLinks(folder: string, targetsByLink: Readonly<Record<string, string>>): void {
  for (const [link, target] of Object.entries(targetsByLink)) {
    mkdirSync(dirname(join(folder, link)), { recursive: true });
    symlinkSync(target, join(folder, link));
  }
}

it("leads a workspace's links into the copy, and links to its other packages", async () => {
  const user = createUser({
    "mine/packages/lib/cli.js": "",
    "mine/node_modules/@ws/downloaded/index.js": "",
    "mine/node_modules/.pnpm/a@1/node_modules/a/index.js": "",
    "elsewhere/index.js": "",
  });
  const workspaceLinks = {
    "node_modules/lib": "../packages/lib",
    "node_modules/@ws/lib": "../../packages/lib",
    "node_modules/absolute": join(user.folder, "packages/lib"),
    "packages/echo/node_modules/@ws/lib": relative("packages/echo/node_modules/@ws", "packages/lib"),
    "node_modules/self": "..",
    "node_modules/.bin/cli": "../@ws/lib/cli.js",
  };
  const otherLinks = { "node_modules/a": ".pnpm/a@1/node_modules/a", "node_modules/b": "../../elsewhere" };
  createLinks(user.folder, { ...workspaceLinks, ...otherLinks });
  const { root, path } = await user.take();
  const findOriginal = (name: string): string => realpathSync(join(user.folder, name));
  for (const name of Object.keys(workspaceLinks))
    expect(realpathSync(join(path, name)), name).toBe(root + findOriginal(name));
  for (const name of [...Object.keys(otherLinks), "node_modules/@ws/downloaded"])
    expect(realpathSync(join(path, name)), name).toBe(findOriginal(name));
});

it("leads a link in a node_modules above the folder into the copy", async () => {
  const user = createUser({ "mine/lib/index.js": "" });
  createLinks(user.parent, { "node_modules/@ws/lib": "../../mine/lib" });
  const { path } = await user.take();
  expect(realpathSync(join(path, "../node_modules/@ws/lib"))).toBe(join(path, "lib"));
});

it("copies the whole workspace for one of its packages, and saves files relative to that package", async () => {
  const user = createUser({
    "package.json": '{ "workspaces": ["mine", "lib"] }',
    "mine/package.json": "{}",
    "lib/index.js": "",
  });
  createLinks(user.parent, { "node_modules/lib": "../lib" });
  const { root, path, release } = await user.take();
  expect(realpathSync(join(path, "../node_modules/lib"))).toBe(join(root, user.parent, "lib"));
  writeFiles(path, { "n0.log": "" });
  await release();
  expect(readdirSync(user.saved)).toEqual(["n0.log"]);
});
