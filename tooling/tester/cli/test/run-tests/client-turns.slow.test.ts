/** Clients take turns as in Maelstrom. But if a stored run used even turns, its repeat does too. */
import { cpSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { includeIfNightly } from "@gossip-glomers/config/nightly-rows";
import { phrase, render } from "@gossip-glomers/diagnostics";
import { splitShellWords } from "@gossip-glomers/engine";
import { readTrace } from "@gossip-glomers/trace/store";
import { describe, expect, test } from "vitest";
import { exitCode } from "../../src/terminal/exit-code.ts";
import { copyRun, findDebugArguments } from "../utils/client-turns.ts";
import { fixture, glomers, useTempDirectories } from "../utils/glomers.ts";

const createDirectory = useTempDirectories();

const STORED_RUNS = join(import.meta.dirname, "../stored-data");

describe("a node that loses one of two values in a row", () => {
  function testNode(options: string) {
    const args = splitShellWords(`-w broadcast --node-count 5 --rate 10 ${options}`);
    return glomers(createDirectory().path, "test", "--module", fixture("one-slot-outbox.mjs"), ...args);
  }

  test.each([1, ...includeIfNightly(2, 3)])("fails with seed %d, which even turns hide", async (seed) => {
    // With --verbose, a failure is not shrunk.
    const options = `--time-limit 20 --seed ${seed} --json --verbose`;
    expect((await testNode(options)).code).toBe(exitCode.invalid);
    expect((await testNode(`${options} --even-turns`)).code).toBe(exitCode.valid);
  });

  test("is not said to need a fault that only shifted the turns", async () => {
    const options = "--time-limit 2 --seed 4";
    expect((await testNode(options)).code).toBe(exitCode.valid);
    const { out } = await testNode(`${options} --at '0.01-0.02s cut n4'`);
    expect(out).toContain(render(phrase("fails-without-faults")));
  });
});

describe("a run of a release whose clients took even turns", () => {
  test.each([
    { name: "even-turns-run", folder: fixture("even-turns-run") },
    { name: "older-run", folder: join(STORED_RUNS, "older-run") },
  ])("is repeated by debug and its page: $name", async ({ folder }) => {
    const path = copyRun(folder);
    await glomers(path, ...(await findDebugArguments(path)));
    const readHistory = (run: string) =>
      [...readTrace(join(path, run)).events].filter(({ kind }) => kind === "op");
    expect(readHistory("store/latest")).toEqual(readHistory("run"));

    const page = new URL((await glomers(path, "open", "run")).out.trim());
    expect(readFileSync(page, "utf8")).toMatch(
      /glomers test (--latency \d+ )?--even-turns --no-final-phase --start-date \S+ -w broadcast/,
    );
  });
});

test("challenges passes --even-turns on to its runs", async () => {
  const { path } = createDirectory();
  const args = ["challenges", "3b", "--module", fixture("one-slot-outbox.mjs"), "--maelstrom-compat"];
  for (const flags of [[], ["--even-turns"]]) {
    await glomers(path, ...args, ...flags, "--seed", "1");
    const { options } = readTrace(join(path, "store/latest")).header;
    expect(options["even-turns"] === true).toBe(flags.length > 0);
  }
});

test("the command of an older release's run starts this copy, since that release lacks --even-turns", async () => {
  const { path } = createDirectory();
  cpSync(join(STORED_RUNS, "swept-run"), join(path, "old/run"), { recursive: true });
  for (const name of ["run.json", "failure.json"]) {
    const file = join(path, "old/run", name);
    writeFileSync(file, readFileSync(file, "utf8").replace("glomers test", "node older/bin.js test"));
  }
  expect((await glomers(path, "failures", "old")).out).toMatch(/^glomers test --even-turns /m);
  const page = new URL((await glomers(path, "open", "old/run")).out.trim());
  expect(readFileSync(page, "utf8")).toContain("glomers test --even-turns ");
});
