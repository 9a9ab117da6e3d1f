import { mkdirSync, mkdtempSync, realpathSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { setCliName } from "@gossip-glomers/runner/cli-name";
import { afterEach, beforeEach, expect, onTestFinished, test } from "vitest";
import { applyCliName, detectCliName } from "./detect-cli-name.ts";

let root: string;
const at = (path: string): string => join(root, path);

function write(path: string, text = ""): void {
  mkdirSync(dirname(at(path)), { recursive: true });
  writeFileSync(at(path), text);
}

function link(path: string, target: string): void {
  mkdirSync(dirname(at(path)), { recursive: true });
  symlinkSync(at(target), at(path));
}

beforeEach(() => {
  root = realpathSync(mkdtempSync(join(tmpdir(), "glomers-name-")));
  write("clone/dist/bin.js");
  write("clone/package.json", "{}");
});
afterEach(() => rmSync(root, { recursive: true }));

test("the name is `glomers` if this program is on the PATH", () => {
  link("bin/glomers", "clone/dist/bin.js");
  expect(detectCliName(at("clone/dist/bin.js"), at("home"), `/nowhere:${at("bin")}`)).toBe("glomers");
});

test("a clone's script and the command that npm links to the clone are the same program", () => {
  write("clone/clone-bin.js");
  write("clone/glomers", '#!/bin/sh\nbin="$basedir/dist/bin.js"\n');
  link("bin/glomers", "clone/clone-bin.js");
  expect(detectCliName(at("clone/dist/bin.js"), at("clone"), at("bin"))).toBe("glomers");
  expect(detectCliName(at("clone/clone-bin.js"), at("clone"), "")).toBe("./glomers");
});

test("the name is `glomers` if a link to the clone's script is on the PATH", () => {
  write("clone/glomers", '#!/bin/sh\nbin="$basedir/dist/bin.js"\n');
  link("bin/glomers", "clone/glomers");
  expect(detectCliName(at("clone/dist/bin.js"), at("home"), at("bin"))).toBe("glomers");
});

test("the name is `./glomers` in the root of a clone, although npx would find it too", () => {
  link("clone/node_modules/.bin/glomers", "clone/dist/bin.js");
  write("clone/glomers", '#!/bin/sh\nbin="$basedir/dist/bin.js"\n');
  expect(detectCliName(at("clone/dist/bin.js"), at("clone"), "")).toBe("./glomers");
});

test("the name is the path of the clone's script in any other folder", () => {
  link("clone/node_modules/.bin/glomers", "clone/dist/bin.js");
  write("clone/glomers", '#!/bin/sh\nbin="$basedir/dist/bin.js"\n');
  const detectIn = (folder: string) => detectCliName(at("clone/dist/bin.js"), at(folder), "");
  expect(detectIn("clone/echo")).toBe("../glomers");
  expect(detectIn(".")).toBe("./clone/glomers");
  expect(detectIn("echo")).toBe("../clone/glomers");
  expect(detectIn("nodes/go/echo")).toBe(at("clone/glomers"));
});

test("an example in the help still starts this program after its `cd`", () => {
  write("clone/glomers", '#!/bin/sh\nbin="$basedir/dist/bin.js"\n');
  setCliName("./glomers");
  onTestFinished(() => setCliName("glomers"));
  const help = "  glomers new echo\n  cd echo\n  glomers challenges 1\n\n  glomers doctor";
  const surroundings = { directory: at("clone"), entryPoint: at("clone/dist/bin.js"), env: {} };
  expect(applyCliName(help, surroundings)).toBe(
    "  ./glomers new echo\n  cd echo\n  ../glomers challenges 1\n\n  ./glomers doctor",
  );
});

test("another glomers on the PATH is ignored", () => {
  write("old/bin.js");
  link("bin/glomers", "old/bin.js");
  expect(detectCliName(at("clone/dist/bin.js"), at("clone"), at("bin"))).toBe("node dist/bin.js");
});

test("the name is `npx glomers` in a project that has it, even through pnpm's shim", () => {
  write("clone/node_modules/.bin/glomers", "#!/bin/sh\n# cmd-shim-target=../../dist/bin.js\n");
  mkdirSync(at("clone/src"));
  // npx adds this folder to the PATH, but the user's shell does not have it.
  const path = at("clone/node_modules/.bin");
  expect(detectCliName(at("clone/dist/bin.js"), at("clone/src"), path)).toBe("npx glomers");
});

test("`npx glomers` is not used if a nearer project has another copy", () => {
  link("clone/node_modules/.bin/glomers", "clone/dist/bin.js");
  write("old/bin.js");
  link("clone/my node/node_modules/.bin/glomers", "old/bin.js");
  expect(detectCliName(at("clone/dist/bin.js"), at("clone/my node"), "")).toBe("node ../dist/bin.js");
});

test("the name is `npx SPEC` if npx fetched the program", () => {
  const program = "home/.npm/_npx/c32e/node_modules/glomers/dist/bin.js";
  write(program);
  write(
    "home/.npm/_npx/c32e/package.json",
    '{ "_npx": { "packages": ["git+https://example.org/g.git#a b"] } }',
  );
  expect(detectCliName(at(program), at("home"), "")).toBe("npx 'git+https://example.org/g.git#a b'");
});
