/**
 * Runs the commands in the docs. Each page gets a folder with its examples, in which its `sh`
 * blocks run in order, as if a reader typed them. Long commands are shortened (`short-glomers.js`). Commands
 * that need a registry are only checked for their names, and those that need an account belong in `bash`
 * blocks.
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
import { extractExamples, extractPrograms } from "../src/examples.ts";
import { documents, root } from "./documents.ts";

const scratch = mkdtempSync(join(tmpdir(), "glomers-pages-"));
afterAll(() => rmSync(scratch, { recursive: true, force: true }));

const bins = join(scratch, "bin");
mkdirSync(bins);
symlinkSync(join(root, "tooling/ci/test/short-glomers.js"), join(bins, "glomers"));
for (const name of ["echo", "unique-ids", "broadcast", "g-counter", "kafka", "txn"]) {
  symlinkSync(join(root, `packages/${name}/dist/bin.js`), join(bins, `glomers-${name}`));
}

// The project that the pages assume: an ES module with `glomers` installed.
mkdirSync(join(scratch, "node_modules"));
symlinkSync(join(root, "tooling/glomers"), join(scratch, "node_modules/glomers"));
symlinkSync(join(root, "tooling/ci/node_modules/@types"), join(scratch, "node_modules/@types"));
writeFileSync(join(scratch, "package.json"), '{ "type": "module" }');

writeFileSync(join(bins, "open"), "#!/bin/sh\n", { mode: 0o755 });

/** The stored runs that the stand-in for Maelstrom replays, by workload. */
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

/** Any verdict (exit codes 0 to 2) is accepted. Another code means that the command itself is wrong. */
const PRELUDE = `
npx() { "$@"; }
glomers() { command glomers "$@" || [ $? -le 2 ]; }
set -ex
`;

const REGISTRY_COMMAND = /^(npm install|npx -y pnpm@12) (.*)$/;

const pages = documents.flatMap(({ path, text }) => {
  const blocks = [...text.matchAll(/```sh\n(.*?)```/gs)].map(([, block = ""]) => block);
  // A JSON block after a sentence such as "Add a `tsconfig.json`:" is that file's content.
  const jsonBlocks = [...text.matchAll(/`([\w.]+\.json)`:\n\n```json\n(.*?)```/gs)];
  const configs = Object.fromEntries(jsonBlocks.map(([, name = "", json = ""]) => [name, json]));
  const files = { ...extractExamples(text), ...extractPrograms(text), ...configs };
  return blocks.length === 0 ? [] : [{ path, lines: blocks.join("").split("\n"), files }];
});

test.concurrent.each(pages)("the commands in $path run", async ({ path, lines, files }) => {
  const folder = join(scratch, path.replaceAll("/", "-"));
  mkdirSync(folder);
  symlinkSync(join(root, "packages"), join(folder, "packages"));
  for (const [name, source] of Object.entries(files)) writeFileSync(join(folder, name), source);
  const script = lines.filter((line) => !REGISTRY_COMMAND.test(line)).join("\n");
  const run = promisify(execFile)("sh", ["-c", PRELUDE + script], { cwd: folder, env });
  await run.catch(({ stdout, stderr }) => expect.fail(`${path}:\n${stdout}\n${stderr}`));
});

test("install and pnpm commands name packages and scripts that exist", () => {
  const manifests = ["packages", "tooling"].flatMap((group) =>
    readdirSync(join(root, group)).map((name) => join(group, name, "package.json")),
  );
  // The docs may install our own packages, and tools that we depend on.
  const names = manifests.flatMap((path): string[] => {
    const { name, dependencies, devDependencies } = JSON.parse(readFileSync(join(root, path), "utf8"));
    return [name, ...Object.keys({ ...dependencies, ...devDependencies })];
  });
  const { scripts } = JSON.parse(readFileSync(join(root, "package.json"), "utf8"));
  for (const [, tool, rest = ""] of pages.flatMap(({ lines }) =>
    lines.map((line) => REGISTRY_COMMAND.exec(line) ?? []),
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

test("commands in running text use options that exist", () => {
  const options = readFileSync(join(root, "docs/reference/options.md"), "utf8").split(/^## glomers /m);
  const unknown = documents.flatMap(({ path, text }) =>
    [...text.matchAll(/`glomers ((?:maelstrom )?[a-z]+)( [^`]*)?`/g)].flatMap(
      ([mention, command, rest = ""]) => {
        const section = options.find((candidate) => candidate.startsWith(`${command}\n`));
        if (section === undefined) return command === "maelstrom" ? [] : [`${path}: ${mention}`];
        const flags = rest.replace(/ -- .*/, "").match(/(?<= )--?[a-z][a-z-]*/g) ?? [];
        const isPassedOn = command === "maelstrom test";
        return flags.every((flag) => isPassedOn || flag === "--help" || section.includes(flag))
          ? []
          : [`${path}: ${mention}`];
      },
    ),
  );
  expect(unknown).toEqual([]);
});
