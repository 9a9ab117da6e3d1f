/** The tests that a pass or a new project's README suggests must pass a correct node. */
import { copyFileSync } from "node:fs";
import { join } from "node:path";
import { getOfficialOptions, PARTS } from "@gossip-glomers/challenges";
import { afterAll, expect, it } from "vitest";
import { getPart } from "../../src/challenges/results.fixture.ts";
import { planProject } from "../../src/new/project.ts";
import { getRequiredOptions, listSweepOffers } from "../../src/terminal/sweep-offer.ts";
import { createTempDirectory, fixture, glomers } from "../utils/glomers.ts";

const directory = createTempDirectory();
afterAll(() => directory.remove());
copyFileSync(fixture("minimal-solutions.mjs"), join(directory.path, "node.mjs"));

const OFFICIAL_PARTS = PARTS.filter(({ limit }) => limit !== null);

/** Runs a suggested command, with further options. */
function run(command: string, options: string, workload: string) {
  const words = `${command} ${options} -- ${workload}`.split(" ");
  return glomers(directory.path, ...words.slice(1));
}

function listSweeps(id: string): readonly string[] {
  const offers = listSweepOffers(getRequiredOptions(getPart(id)), { file: "node.mjs", args: [] }, "glomers");
  return offers.map(({ command }) => command);
}

const distinctParts = new Map(OFFICIAL_PARTS.map((part) => [listSweeps(part.id)[0], part]));

it.each([...distinctParts.values()])("the sweep offered after $id passes a correct node", async (part) => {
  const [sweep = ""] = listSweeps(part.id);
  const { code, out, err } = await run(sweep, "--seeds 2 --jobs 1", getOfficialOptions(part).workload);
  expect(code, out + err).toBe(0);
  // A note would mean that the command has an option without effect.
  expect(err).not.toContain("note:");
});

it("only the second, harsher sweep fails a node that does not tolerate duplicated messages", async () => {
  const [sweep = "", harsher = ""] = listSweeps("5b");
  // A poll reveals a duplicated send only on some seeds.
  const options = "--from 14 --seeds 4 --jobs 1 --max-failures 1 --budget 0";
  expect((await run(sweep, options, "kafka")).code).toBe(0);
  expect((await run(harsher, options, "kafka")).code).toBe(1);
});

it("only the harsher sweep adds clients, because a correct node may rely on having one", () => {
  const [first, harsher] = listSweeps("4");
  expect(first).toContain("--node-counts 3 --concurrency 3 ");
  expect(harsher).toContain("--node-counts 3 --concurrency 6");
});

it.each([
  ["4", true],
  ["6c", false],
])("the harsher sweep after %s mentions clients only if it adds some", (id, addsClients) => {
  const offers = listSweepOffers(getRequiredOptions(getPart(id)), { file: "node.mjs", args: [] }, "glomers");
  expect(offers[1]?.purpose.includes("clients")).toBe(addsClients);
});

it("the sweep has partitions only after a part that requires them", () => {
  const partitioned = OFFICIAL_PARTS.filter(({ id }) => listSweeps(id)[0]?.includes("--faults partition "));
  expect(partitioned.map(({ id }) => id)).toEqual(["2", "3c", "3d", "3e", "4", "6b", "6c"]);
});

it.each(["echo", "unique-ids", "broadcast", "g-counter", "kafka", "txn-rw-register"] as const)(
  "the test in the README for %s passes a correct node that is not the template's",
  async (workload) => {
    const { virtualTestCommand } = planProject("js", workload, ".", { here: "glomers", inFolder: "glomers" });
    const { code, out, err } = await run(virtualTestCommand ?? "", "--seed 1", workload);
    expect(code, out + err).toBe(0);
  },
);
