/** Changes to the standard library in a new Go release must not silently disable any of our checks. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { parseTestArguments, runAndJudge } from "@gossip-glomers/engine";
import { NeedsRealTime } from "@gossip-glomers/engine/data";
import { beforeAll, describe, expect, onTestFinished, test, vi } from "vitest";
import { withProject } from "../src/build/build.ts";
import { explainBuildFailure } from "../src/build/build-failure.ts";
import { buildInstrumented } from "../src/build/build-instrumented.ts";
import { writeOverlay } from "../src/build/overlay.ts";
import { patchStandardLibrary } from "../src/build/standard-library.ts";
import { findToolchain } from "../src/build/toolchain.ts";
import { loadProgram, type Program } from "../src/worker.ts";
import { GO_BUILD_TIMEOUT_MS, hasGo } from "./toolchains/go.ts";

const FIXTURES = join(import.meta.dirname, "fixtures");

describe.skipIf(!hasGo)("a file of the library that exists, but is not compiled,", () => {
  function patchWithout(file: string) {
    return withProject(join(FIXTURES, "go-node"), (project) => {
      const path = join(project.goroot, "src", file);
      const source = readFileSync(path, "utf8").replace(/^\/\/go:build .*$/m, "");
      const flag = writeOverlay(new Map([[path, `//go:build ignore\n\n${source}`]]), project.scratchFolder);
      return patchStandardLibrary({ ...project, flags: [...project.flags, flag] });
    });
  }

  test.each([
    ["internal/fmtsort/sort.go", "races through fmt are not checked"],
    ["bufio/scan.go", "messages that bufio reads"],
  ])("is reported with what depends on it: %s", async (file, loss) => {
    expect((await patchWithout(file)).losses).toEqual([expect.stringContaining(loss)]);
  });

  test("needs real time if no program runs without its patch", async () => {
    const patching = patchWithout("time/time.go");
    await expect(patching).rejects.toThrow(/compiles no "func Since.*--bin/);
    await expect(patching).rejects.toBeInstanceOf(NeedsRealTime);
  });
});

test.skipIf(!hasGo)(
  "a program needs real time if the patched library does not compile",
  async () => {
    const folder = mkdtempSync(join(tmpdir(), "glomers-"));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    writeFileSync(join(folder, "main.go"), "package main\n\nfunc main() {}\n");
    const error = await withProject(folder, (project, packages) => {
      const output = `# runtime\n${join(project.goroot, "src/runtime/glomers.go")}:9:2: undefined: getg`;
      return explainBuildFailure(project, packages, output);
    });
    expect(error).toBeInstanceOf(NeedsRealTime);
  },
  GO_BUILD_TIMEOUT_MS,
);

/** Runs a variant of an echo node under so much load that its handlers overtake each other. */
async function runVariant(program: Program, variant: string) {
  const flags = "-w echo --node-count 1 --concurrency 4 --rate 300 --time-limit 4 --preempt 10";
  const options = parseTestArguments(["--module", FIXTURES, ...flags.split(" ")]);
  const loaded = loadProgram({ ...program, args: [variant] });
  const { environment } = loaded.prepareRun(options, false)(() => {});
  const outcome = await runAndJudge({ options, seed: 1, environment });
  if (outcome.kind === "crashed") throw new Error(outcome.reason);
  return outcome;
}

async function listFindings(program: Program, variant: string): Promise<string[]> {
  const { judged } = await runVariant(program, variant);
  return judged.findings.map(({ kind }) => kind);
}

const toolchain = hasGo ? await findToolchain({ directory: FIXTURES, env: process.env }) : null;
const hasJsonV2 = toolchain !== null && toolchain.minorVersion >= 25;
if (!hasJsonV2) process.stderr.write("JSON v2 needs Go 1.25 or newer, so its tests are skipped.\n");

describe.skipIf(!hasJsonV2)("with JSON v2", () => {
  const directory = join(FIXTURES, "go-json-v2");
  let program: Program;

  beforeAll(async () => {
    vi.stubEnv("GOEXPERIMENT", "jsonv2");
    const build = buildInstrumented(directory, [], { directory, notify: expect.unreachable });
    program = await build.finally(() => vi.unstubAllEnvs());
  }, GO_BUILD_TIMEOUT_MS);

  test.each(["map", "slice", "map-in-any", "slice-in-any"])("a race on a %s is found", async (variant) => {
    expect(await listFindings(program, variant)).toEqual(["data-race", "verdicts-differ"]);
  });

  test.each(["locking-method", "locking-function"])(
    "elements that a %s encodes have no race",
    async (variant) => {
      expect(await listFindings(program, variant)).toEqual([]);
    },
  );
});

const hasIterators = toolchain !== null && toolchain.minorVersion >= 23;
if (!hasIterators) process.stderr.write("Iterators need Go 1.23 or newer, so their tests are skipped.\n");

describe.skipIf(!hasIterators)("with the packages maps and slices", () => {
  const directory = join(FIXTURES, "go-collections");
  let program: Program;

  beforeAll(async () => {
    program = await buildInstrumented(directory, [], { directory, notify: expect.unreachable });
  }, GO_BUILD_TIMEOUT_MS);

  test.each([
    "collect-keys",
    "range-over-keys",
    "stored-iterator",
    "clone-map",
    "copy-map",
    "insert-into-map",
    "delete-from-map",
    "clone-slice",
    "collect-values",
    "search",
    "sort",
    "sort-func",
    "reverse",
    "delete-from-slice",
    "insert-into-slice",
  ])("a race is found (%s)", async (variant) => {
    expect(await listFindings(program, variant)).toEqual(["data-race", "verdicts-differ"]);
  });

  test.each([
    "under-lock",
    "iterator-made-before-lock",
    "iterator-of-swapped-map",
    "lock-in-argument",
    "sort-of-sorted",
    "insert-into-full-slice",
    "search-that-stops-early",
  ])("a correct program has no finding (%s)", async (variant) => {
    expect(await listFindings(program, variant)).toEqual([]);
  });

  test("checking a sort draws no random numbers, so the check does not change the run", async () => {
    async function listLogLines(variant: string): Promise<string[]> {
      const { events } = await runVariant(program, variant);
      return events.filter((event) => event.kind === "log").map(({ line }) => line);
    }
    const expected = await listLogLines("unwatched-sort");
    expect(expected).not.toEqual([]);
    expect(await listLogLines("watched-sort")).toEqual(expected);
  });
});
