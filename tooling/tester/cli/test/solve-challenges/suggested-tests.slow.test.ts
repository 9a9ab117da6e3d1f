/** The tests that a pass or a new project's README suggests must pass a correct node, and find what they promise. */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { getOfficialOptions, PARTS } from "@gossip-glomers/challenges";
import { afterAll, expect, it } from "vitest";
import { getPart } from "../../src/challenges/results.fixture.ts";
import { planProject } from "../../src/new/project.ts";
import { exitCode } from "../../src/terminal/exit-code.ts";
import { getRequiredOptions, listSweepOffers } from "../../src/terminal/sweep-offer.ts";
import { createTempDirectory, fixture, glomers } from "../utils/glomers.ts";

const directory = createTempDirectory();
afterAll(() => directory.remove());
const CORRECT_NODE = readFileSync(fixture("minimal-solutions.mjs"), "utf8");
writeFileSync(join(directory.path, "node.mjs"), CORRECT_NODE);

/** Exits if two client requests overlap, as Go does on concurrent map writes. The wait stands for a preemption. */
const RACE_BETWEEN_HANDLERS = `
let isBusy = false;
for (const [type, handle] of Object.entries(handlers)) {
  handlers[type] = async (body) => {
    if (isBusy) process.exit(2);
    isBusy = true;
    await new Promise((resolve) => setTimeout(resolve, 10));
    isBusy = false;
    return handle(body);
  };
}`;

/** All nodes read and then write one key, without a compare-and-set. */
const RACE_BETWEEN_NODES = `
function callStore(body) {
  lastId += 1;
  send("lin-kv", { ...body, key: "total", msg_id: lastId });
  return new Promise((resolve) => pending.set(lastId, resolve));
}
handlers.read = async () => ({ value: (await callStore({ type: "read" })).value ?? 0 });
handlers.add = async ({ delta }) => {
  const { value } = await handlers.read();
  await callStore({ type: "write", value: value + delta });
};`;

writeFileSync(join(directory.path, "racy-handlers.mjs"), CORRECT_NODE + RACE_BETWEEN_HANDLERS);
writeFileSync(join(directory.path, "racy-nodes.mjs"), CORRECT_NODE + RACE_BETWEEN_NODES);

const UNTIL_FIRST_FAILURE = "--seeds 10 --jobs 1 --max-failures 1 --budget 0";

const OFFICIAL_PARTS = PARTS.filter(({ limit }) => limit !== null);

/** Runs a suggested command, with further options. */
function run(command: string, options: string, workload: string) {
  const words = `${command} ${options} -- ${workload}`.split(" ");
  return glomers(directory.path, ...words.slice(1));
}

function listOffers(id: string, file = "node.mjs") {
  return listSweepOffers(getRequiredOptions(getPart(id)), { file, args: [] }, "glomers");
}

function listSweeps(id: string, file?: string): readonly string[] {
  return listOffers(id, file).map(({ command }) => command);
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

it.each([...distinctParts.values()].filter(({ id }) => id !== "4"))(
  "the sweep offered after $id finds a race between two handlers",
  async (part) => {
    const [sweep = ""] = listSweeps(part.id, "racy-handlers.mjs");
    const { code, out, err } = await run(sweep, UNTIL_FIRST_FAILURE, getOfficialOptions(part).workload);
    expect(code, out + err).toBe(exitCode.crashed);
  },
);

it("the sweep offered after 4 promises and finds only races between nodes", async () => {
  const [offer] = listOffers("4", "racy-nodes.mjs");
  expect(offer?.purpose).toContain("races between nodes");
  expect((await run(offer?.command ?? "", UNTIL_FIRST_FAILURE, "g-counter")).code).toBe(1);
});

it("only the harsher sweep adds clients to a counter, which may rely on having one", async () => {
  const [first = "", harsher = ""] = listSweeps("4", "racy-handlers.mjs");
  expect((await run(first, "--seeds 2 --jobs 1", "g-counter")).code).toBe(0);
  expect((await run(harsher, `${UNTIL_FIRST_FAILURE} --faults none`, "g-counter")).code).toBe(
    exitCode.crashed,
  );
});

it.each([
  ["4", true],
  ["2", false],
  ["6c", false],
])("the harsher sweep after %s mentions clients only if it adds some", (id, addsClients) => {
  expect(listOffers(id)[1]?.purpose.includes("clients")).toBe(addsClients);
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
