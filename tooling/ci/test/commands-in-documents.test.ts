/**
 * Commands on the pages run. Each page has a folder of its own with the TypeScript that stands on it. There its `sh` blocks are run
 * in order, as by a reader who types them. What would take long is made short (`short-glomers.js`); what needs a registry is only looked at, and what needs an
 * account stands in a `bash` block.
 */
import { execFile } from "node:child_process";
import {
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { afterAll, expect, test } from "vitest";
import { examplesIn } from "../src/examples.ts";
import { documents, root } from "./documents.ts";

const place = mkdtempSync(join(tmpdir(), "glomers-pages-"));
afterAll(() => rmSync(place, { recursive: true, force: true }));

const bins = join(place, "bin");
mkdirSync(bins);
symlinkSync(join(root, "tooling/ci/test/short-glomers.js"), join(bins, "glomers"));
for (const name of ["echo", "unique-ids", "broadcast", "g-counter", "kafka", "txn"]) {
  symlinkSync(join(root, `packages/${name}/dist/bin.js`), join(bins, `glomers-${name}`));
}

// What the pages' TypeScript imports, and what its readers have said of their project.
mkdirSync(join(place, "node_modules"));
symlinkSync(join(root, "tooling/glomers"), join(place, "node_modules/glomers"));
symlinkSync(join(root, "tooling/ci/node_modules/@types"), join(place, "node_modules/@types"));
writeFileSync(join(place, "package.json"), '{ "type": "module" }');

writeFileSync(join(bins, "open"), "#!/bin/sh\n", { mode: 0o755 });

/** A stand-in for Maelstrom replays these. */
const replayed = { echo: "echo/012", broadcast: "broadcast/026" };
const corpus = join(root, "tooling/checkers/test/corpus");
const env = {
  ...process.env,
  // `glomers open` would open a browser.
  DISPLAY: "",
  WAYLAND_DISPLAY: "",
  PATH: `${bins}:${process.env.PATH}`,
  GLOMERS_MAELSTROM: join(root, "tooling/workbench/test/fixtures/stand-in-maelstrom.mjs"),
  STAND_IN_REPLAY: JSON.stringify(
    Object.fromEntries(Object.entries(replayed).map(([name, run]) => [name, join(corpus, run)])),
  ),
};

/** Any verdict will do: 0 to 2. Another code means that the command itself is wrong. */
const PRELUDE = `
npx() { "$@"; }
glomers() { command glomers "$@" || [ $? -le 2 ]; }
set -ex
`;

const asksRegistry = /^(npm install|npx -y pnpm@12) (.*)$/;

const pages = documents.flatMap(({ path, text }) => {
  const blocks = [...text.matchAll(/```sh\n(.*?)```/gs)].map(([, block = ""]) => block);
  // "Add a `tsconfig.json`:", and what is to be in it.
  const named = [...text.matchAll(/`([\w.]+\.json)`:\n\n```json\n(.*?)```/gs)];
  const configs = Object.fromEntries(named.map(([, name = "", json = ""]) => [name, json]));
  const files = { ...examplesIn(text), ...configs };
  return blocks.length === 0 ? [] : [{ path, lines: blocks.join("").split("\n"), files }];
});

test.concurrent.each(pages)("the commands in $path run", async ({ path, lines, files }) => {
  const folder = join(place, path.replaceAll("/", "-"));
  mkdirSync(folder);
  symlinkSync(join(root, "packages"), join(folder, "packages"));
  for (const [name, source] of Object.entries(files)) writeFileSync(join(folder, name), source);
  const script = lines.filter((line) => !asksRegistry.test(line)).join("\n");
  const run = promisify(execFile)("sh", ["-c", PRELUDE + script], { cwd: folder, env });
  await run.catch(({ stdout, stderr }) => expect.fail(`${path}:\n${stdout}\n${stderr}`));
});

test("what asks a registry names packages and scripts that there are", () => {
  const manifests = ["packages", "tooling"].flatMap((group) =>
    readdirSync(join(root, group)).map((name) => join(group, name, "package.json")),
  );
  // People install our packages, and tools that we use, too.
  const names = manifests.flatMap((path): string[] => {
    const { name, dependencies, devDependencies } = JSON.parse(readFileSync(join(root, path), "utf8"));
    return [name, ...Object.keys({ ...dependencies, ...devDependencies })];
  });
  const { scripts } = JSON.parse(readFileSync(join(root, "package.json"), "utf8"));
  for (const [, tool, rest = ""] of pages.flatMap(({ lines }) =>
    lines.map((line) => asksRegistry.exec(line) ?? []),
  )) {
    const words = rest
      .replace(/#.*/, "")
      .trim()
      .split(/\s+/)
      .filter((word) => !/^(-|git\+)/.test(word));
    if (tool === "npm install") expect(names).toEqual(expect.arrayContaining(words));
    else if (tool !== undefined) expect(Object.keys(scripts)).toContain(words.find((word) => word !== "run"));
  }
});

test("options beside the commands exist", () => {
  const options = readFileSync(join(root, "docs/options.md"), "utf8").split(/^## glomers /m);
  const unknown = documents.flatMap(({ path, text }) =>
    [...text.matchAll(/`glomers ((?:maelstrom )?[a-z]+)( [^`]*)?`/g)].flatMap(([all, command, rest = ""]) => {
      const section = options.find((candidate) => candidate.startsWith(`${command}\n`));
      if (section === undefined) return command === "maelstrom" ? [] : [`${path}: ${all}`];
      const flags = rest.replace(/ -- .*/, "").match(/(?<= )--?[a-z][a-z-]*/g) ?? [];
      const isPassedOn = command === "maelstrom test";
      return flags.every((flag) => isPassedOn || flag === "--help" || section.includes(flag))
        ? []
        : [`${path}: ${all}`];
    }),
  );
  expect(unknown).toEqual([]);
});
