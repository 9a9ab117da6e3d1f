/**
 * Runs the commands in the docs, and compares their output with the samples (`samples.ts`). Each page gets a
 * folder with its examples, in which its `sh` blocks run in order, as if a reader typed them. In a block with
 * a sample, `glomers` runs in this process (`warm-glomers.ts`). In any other it is the built command, shortened
 * (`short-glomers.js`). Commands that need a registry are only checked for their names, and those that need an
 * account belong in `bash` blocks.
 */

import { cpSync, mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, relative, sep } from "node:path";
import { CHECKER_CORPUS } from "@gossip-glomers/checkers/testing";
import { canTest } from "@gossip-glomers/cli/testing/languages";
import { isSupported as canTestRust } from "@gossip-glomers/cli/testing/rust-programs";
import { skipPagesOfValidRuns } from "@gossip-glomers/cli/testing/skip-pages";
import { GO_BUILD_TIMEOUT_MS, hasGo } from "@gossip-glomers/go/testing/go";
import { listSolutions } from "@gossip-glomers/release/published";
import { type Document, root } from "@gossip-glomers/site/documents";
import { afterAll, test } from "vitest";
import { extractExamples } from "../src/examples.ts";
import { listPages } from "./page-tasks.ts";
import { runProgram } from "./run-program.ts";
import { acceptsExitCodes, matchesSample, parseSteps, REGISTRY_COMMAND, type Step } from "./samples.ts";
import { serveGlomers } from "./warm-glomers.ts";

const hasPython = canTest("python3");

/** The stored runs that the stand-in for Maelstrom replays, by workload. */
const replayed = { echo: "echo/012", broadcast: "broadcast/026" };

export interface Project {
  /** Each page gets a folder in this one. */
  readonly scratch: string;
  readonly env: NodeJS.ProcessEnv;
}

/** Returns a project that lasts until the file's last test. */
export function createReadersProject(): Project {
  const scratch = mkdtempSync(join(tmpdir(), "glomers-pages-"));
  afterAll(() => rmSync(scratch, { recursive: true, force: true }));

  const bins = join(scratch, "bin");
  mkdirSync(bins);
  symlinkSync(join(root, "tooling/ci/test/short-glomers.js"), join(bins, "short-glomers"));
  symlinkSync(join(root, "tooling/glomers/dist/bin.js"), join(bins, "glomers"));
  for (const { folder, manifest } of listSolutions(root)) {
    for (const [name, file] of Object.entries(manifest.bin ?? {})) {
      symlinkSync(join(folder, file), join(bins, name));
    }
  }

  // The project that the pages assume: an ES module with our packages installed.
  mkdirSync(join(scratch, "node_modules"));
  symlinkSync(join(root, "packages"), join(scratch, "node_modules/@gossip-glomers"));
  symlinkSync(join(root, "tooling/glomers"), join(scratch, "node_modules/glomers"));
  symlinkSync(join(root, "tooling/ci/node_modules/@types"), join(scratch, "node_modules/@types"));
  writeFileSync(join(scratch, "package.json"), '{ "type": "module" }');

  writeFileSync(join(bins, "open"), "#!/bin/sh\n", { mode: 0o755 });

  const env = {
    ...process.env,
    // `glomers open` would open a browser.
    DISPLAY: "",
    WAYLAND_DISPLAY: "",
    // Colours and annotations would end up in the samples.
    FORCE_COLOR: undefined,
    GITHUB_ACTIONS: undefined,
    // Allow real time, because a passing part also runs as a process for readers. That run must pass under
    // any machine load.
    GLOMERS_TEST_FORBID_REAL_TIME: undefined,
    XDG_STATE_HOME: join(scratch, "state"),
    PATH: `${bins}:${process.env.PATH}`,
    GLOMERS_MAELSTROM: join(root, "tooling/tester/cli/test/fixtures/stand-in-maelstrom.mjs"),
    STAND_IN_REPLAY: JSON.stringify(
      Object.fromEntries(Object.entries(replayed).map(([name, run]) => [name, join(CHECKER_CORPUS, run)])),
    ),
  };
  return { scratch, env };
}

/**
 * When `glomers` fails, the script prints the exit code and continues. It prints to descriptor 3 to bypass
 * any pipe.
 */
const PRELUDE = `
exec 2>&1 3>&1
npx() { "$@"; }
glomers() {
  if $has_sample; then program=warm_glomers; else program=short-glomers; fi
  $program "$@" 3>&- || echo "-- exit code $? --" >&3
}
function ./glomers { glomers "$@"; }
set -e
`;

const EXIT_CODE_LINE = /-- exit code (\d+) --\n/g;

/** A page runs in one shell, so that a `cd` lasts. This line separates the outputs of its blocks. */
const END_OF_STEP = "-- end of block --";

function renderStep({ commands, samples }: Step): string {
  const lines = commands.filter((line) => !REGISTRY_COMMAND.test(line));
  return [`has_sample=${samples.length > 0}`, ...lines, `echo "${END_OF_STEP}"`].join("\n");
}

const COPIED_ENTRIES = ["attempts", "dist", "examples", "package.json", "src"];

/**
 * Copies the packages. With a symlink, reports would show the clone's path, and line wrapping would depend on
 * that path's length.
 */
function copyPackages(folder: string): void {
  const source = join(root, "packages");
  cpSync(source, join(folder, "packages"), {
    recursive: true,
    filter(path) {
      const [, entry] = relative(source, path).split(sep);
      return entry === undefined || COPIED_ENTRIES.includes(entry);
    },
  });
}

/** Runs a page's commands, and describes each block whose exit codes or samples are not as the page says. */
export async function checkPage(
  { path, text }: Document,
  { scratch, env }: Project,
): Promise<readonly string[]> {
  const steps = parseSteps(text);
  const script = PRELUDE + steps.map(renderStep).join("\n");
  const folder = join(scratch, path.replaceAll("/", "-"));
  mkdirSync(folder);
  // Copy our solutions only if the page uses them. Otherwise `challenges` would test them instead of the
  // page's program.
  if (script.includes("packages/")) copyPackages(folder);
  for (const [name, source] of Object.entries(extractExamples(text))) {
    writeFileSync(join(folder, name), source);
  }

  const options = { cwd: folder, env, timeoutMs: GO_BUILD_TIMEOUT_MS };
  const warm = serveGlomers(env);
  const { code, output } = await runProgram("bash", ["-c", `${warm.definition}\n${script}`], options);
  await warm.close();
  if (code !== 0) return [`${path}: a command exited with ${code}:\n\n${output}`];

  const problems: string[] = [];
  const outputs = output.split(`${END_OF_STEP}\n`);
  for (const [index, step] of steps.entries()) {
    const stepOutput = outputs[index] ?? "";
    const printed = stepOutput.replace(EXIT_CODE_LINE, "");
    const codes = [...stepOutput.matchAll(EXIT_CODE_LINE)].map(([, digits]) => Number(digits));
    if (!acceptsExitCodes(step, codes)) {
      const label = step.fails ? "sh fails" : "sh";
      const ending = `exited with ${codes.join(", ") || 0}, but its label is "${label}"`;
      problems.push(`${path}: the block "${step.commands[0]}" ${ending}:\n\n${stepOutput}`);
    }
    for (const { line, content } of step.samples) {
      if (matchesSample(printed, content)) continue;
      problems.push(`${path}:${line} must be part of what the sh block before it prints:\n\n${printed}`);
    }
  }
  return problems;
}

/** Defines a test for each page of a Turborepo task. */
export function testPages(task: string, project: Project): void {
  test.for(listPages(task))(
    "the commands in $path run, and print its samples",
    { timeout: GO_BUILD_TIMEOUT_MS },
    async (page, { expect, skip }) => {
      const lines = page.steps.flatMap(({ commands }) => commands);
      skip(!hasGo && lines.some((line) => line.includes("--lang go")));
      skip(!hasPython && lines.some((line) => line.includes("--lang python")));
      skip(!canTestRust && lines.some((line) => line.startsWith("cargo ")));
      // A write-up makes many official tests, and shows only their figures.
      if (page.path.startsWith("packages/")) skipPagesOfValidRuns();
      const problems = await checkPage(page, project);
      expect(problems.length, problems.join("\n")).toBe(0);
    },
  );
}
