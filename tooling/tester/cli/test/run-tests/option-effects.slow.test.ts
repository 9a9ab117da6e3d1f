/** Tests the effects of the options of `glomers test`. For parsing, see `src/commands/command-line.test.ts`. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { parseTestArguments, splitShellWords } from "@gossip-glomers/engine";
import { expect, it, onTestFinished } from "vitest";
import { createTempDirectory, fixture, glomers } from "../utils/glomers.ts";

/**
 * Tests two correct nodes of unique-ids in virtual time, with seed 7. `options` override this:
 * `--module same-id.mjs` makes the run invalid, and any other module in `fixtures` works too. `stored` reads
 * a file of the last run.
 */
async function glomersTest(options: string) {
  const folder = createTempDirectory();
  onTestFinished(folder.remove);
  const line = `test -w unique-ids --node-count 2 --time-limit 2 --seed 7 --module servers.mjs ${options}`;
  const words = splitShellWords(line).map((word) => (word.endsWith(".mjs") ? fixture(word) : word));
  const { code, out, err } = await glomers(folder.path, ...words);
  return { code, out, err, stored: folder.readCurrentRun };
}

// `pnpm test:options` updates the snapshot, so a new option shows up in the diff without a second edit.
it("the options and their defaults match the snapshot", () => {
  expect(parseTestArguments(["--bin", "node"])).toMatchSnapshot();
});

it("--test-count runs one seed after the other", async () => {
  const { code, out } = await glomersTest("--test-count 2");
  expect(out.match(/(?<=^── .*seed )\d+/gm)).toEqual(["7", "8"]);
  expect(code).toBe(0);
});

it("--test-count stops at the first failure, and prints the command for that run alone", async () => {
  const { code, out } = await glomersTest("--test-count 2 --module same-id.mjs");
  expect(out).not.toContain("seed 8");
  expect(out).toMatch(/^Again +(?!.*--test-count).* --seed 7$/m);
  expect(code).toBe(1);
});

it("--rate sets the number of operations", async () => {
  const { stored } = await glomersTest("--rate 100");
  expect(stored("history.txt").match(/:ok/g)?.length).toBeCloseTo(200, -2);
});

it("--at makes a fault happen at its time", async () => {
  const { stored } = await glomersTest("--at '0.5-1s pause n0'");
  expect(stored("history.txt")).toMatch(/:nemesis.*:pause/);
});

const SCRIPT = "# my faults\r\n0.5-1s pause n0\r\n";

it.each([
  ["UTF-8 with a byte order mark", Buffer.from(`\uFEFF${SCRIPT}`, "utf8")],
  ["UTF-16LE with a byte order mark", Buffer.from(`\uFEFF${SCRIPT}`, "utf16le")],
  ["UTF-16BE with a byte order mark", Buffer.from(`\uFEFF${SCRIPT}`, "utf16le").swap16()],
])("--script reads a file in %s", async (_, bytes) => {
  const folder = createTempDirectory();
  onTestFinished(folder.remove);
  const file = join(folder.path, "faults.txt");
  writeFileSync(file, bytes);
  const { code, err, stored } = await glomersTest(`--script '${file}'`);
  expect([code, err]).toEqual([0, ""]);
  expect(stored("history.txt")).toMatch(/:nemesis.*:pause/);
});

it("--log-net-send prints messages, and the trace still has them", async () => {
  const { out, stored } = await glomersTest("--log-net-send");
  expect(out).toMatch(/^send .* c0 → n0 {2}\{"type":"init"/m);
  expect(stored("trace.jsonl")).toContain('"type":"init"');
});

it("--no-ssh is ignored, with a note", async () => {
  const { code, err } = await glomersTest("--no-ssh");
  expect(err).toMatch(/^note: --no-ssh /);
  expect(code).toBe(0);
});
