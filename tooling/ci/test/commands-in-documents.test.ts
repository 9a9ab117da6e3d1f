/**
 * Runs the commands in the docs, and compares their output with the samples (`samples.ts`). Each page gets a
 * folder with its examples, in which its `sh` blocks run in order, as if a reader typed them. A block without
 * a sample is shortened (`short-glomers.js`). Commands that need a registry are only checked for their names,
 * and those that need an account belong in `bash` blocks.
 */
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
import { GO_BUILD_TIMEOUT_MS, hasGo } from "@gossip-glomers/config/go";
import { afterAll, expect, test } from "vitest";
import { extractExamples } from "../src/examples.ts";
import { documents, root } from "./documents.ts";
import { runProgram } from "./run-program.ts";
import { matchesSample, parseSteps, type Step } from "./samples.ts";

const scratch = mkdtempSync(join(tmpdir(), "glomers-pages-"));
afterAll(() => rmSync(scratch, { recursive: true, force: true }));

const bins = join(scratch, "bin");
mkdirSync(bins);
symlinkSync(join(root, "tooling/ci/test/short-glomers.js"), join(bins, "short-glomers"));
symlinkSync(join(root, "tooling/glomers/dist/bin.js"), join(bins, "glomers"));
for (const name of ["echo", "unique-ids", "broadcast", "g-counter", "kafka", "txn"]) {
  symlinkSync(join(root, `packages/${name}/dist/bin.js`), join(bins, `glomers-${name}`));
}

// The project that the pages assume: an ES module with our packages installed.
mkdirSync(join(scratch, "node_modules"));
symlinkSync(join(root, "packages"), join(scratch, "node_modules/@gossip-glomers"));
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
  // Colours and annotations would end up in the samples.
  FORCE_COLOR: undefined,
  GITHUB_ACTIONS: undefined,
  XDG_STATE_HOME: join(scratch, "state"),
  PATH: `${bins}:${process.env.PATH}`,
  GLOMERS_MAELSTROM: join(root, "tooling/workbench/test/fixtures/stand-in-maelstrom.mjs"),
  STAND_IN_REPLAY: JSON.stringify(
    Object.fromEntries(Object.entries(replayed).map(([name, run]) => [name, join(corpus, run)])),
  ),
};

/**
 * Without a sample, any verdict (exit codes 0 to 2) is accepted, and another code means that the command
 * itself is wrong. A sample may show an error, so there the output alone decides.
 */
const PRELUDE = `
exec 2>&1
npx() { "$@"; }
glomers() {
  if $has_sample; then
    command glomers "$@" || true
  else
    short-glomers "$@" || [ $? -le 2 ]
  fi
}
set -e
`;

const REGISTRY_COMMAND = /^(npm install|npx -y pnpm@12) (.*)$/;

/** A page runs in one shell, so that a `cd` lasts. This line separates the outputs of its blocks. */
const END_OF_STEP = "-- end of block --";

function renderStep({ commands, samples }: Step): string {
  const lines = commands.filter((line) => !REGISTRY_COMMAND.test(line));
  return [`has_sample=${samples.length > 0}`, ...lines, `echo "${END_OF_STEP}"`].join("\n");
}

const pages = documents
  // Its JSON is generated from the schemas, and protocol's own tests keep it up to date.
  .filter(({ path }) => path !== "packages/protocol/docs/messages.md")
  .map((document) => ({ ...document, steps: parseSteps(document.text) }))
  .filter(({ steps }) => steps.length > 0);

test.concurrent.for(pages)(
  "the commands in $path run, and print its samples",
  { timeout: GO_BUILD_TIMEOUT_MS },
  async ({ path, text, steps }, { expect, skip }) => {
    const script = PRELUDE + steps.map(renderStep).join("\n");
    skip(script.includes("--lang go") && !hasGo);
    const folder = join(scratch, path.replaceAll("/", "-"));
    mkdirSync(folder);
    // Beside the solutions, `challenges` would test them in place of the page's own program.
    if (script.includes("packages/")) symlinkSync(join(root, "packages"), join(folder, "packages"));
    for (const [name, source] of Object.entries(extractExamples(text))) {
      writeFileSync(join(folder, name), source);
    }

    const options = { cwd: folder, env, timeoutMs: GO_BUILD_TIMEOUT_MS };
    const { code, output } = await runProgram("sh", ["-c", script], options);

    expect(code, output).toBe(0);
    const outputs = output.split(`${END_OF_STEP}\n`);
    for (const [index, { samples }] of steps.entries()) {
      const printed = outputs[index] ?? "";
      for (const { line, content } of samples) {
        const message = `${path}:${line} must be part of what the sh block before it prints:\n\n${printed}\n`;
        expect.soft(matchesSample(printed, content), message).toBe(true);
      }
    }
  },
);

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
  const lines = pages.flatMap(({ steps }) => steps).flatMap(({ commands }) => commands);
  for (const line of lines) {
    const [, tool, rest = ""] = REGISTRY_COMMAND.exec(line) ?? [];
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
