/** The test that `shrink` offers keeps failing while the bug remains, and Vitest knows what it depends on. */
import { spawnSync } from "node:child_process";
import { copyFileSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { includeIfNightly } from "@gossip-glomers/config/nightly-rows";
import { expect, test } from "vitest";
import { glomers } from "../utils/glomers.ts";
import { createLibraryProject } from "../utils/simulate-projects.ts";
import { readFindings } from "../utils/wording.ts";

/** A counter that acknowledges an add before it saves it. Its top level throws outside a simulated node. */
const SERVER = `import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { gCounter } from "@gossip-glomers/protocol";
import { schedule } from "./schedule.js";
const file = join(process.env.GLOMERS_DATA_DIR, "total");
export function server(node) {
  let total = existsSync(file) ? Number(readFileSync(file, "utf8")) : 0;
  node.serve(gCounter, {
    add({ delta }) {
      total += delta;
      schedule(node, () => writeFileSync(file, String(total)));
    },
    read: () => ({ value: total }),
  });
}`;

const COUNTER = "-w g-counter --module server.js --node-count 1 --latency 0 --seed 1".split(" ");

const VITEST = join(import.meta.dirname, "../../node_modules/vitest");

function saveAfter(delayMs: number): string {
  return `export const schedule = (node, save) => node.after(${delayMs}, save);`;
}

/** Returns a project in which the failure has been shrunk, and its test pasted into bug.test.js. */
async function pasteTest(
  runner: "vitest" | "node",
  delayMs: number,
  args: readonly string[],
): Promise<string> {
  const folder = createLibraryProject({
    "package.json": JSON.stringify({
      type: "module",
      scripts: { test: "node --test" },
      devDependencies: { glomers: "*", [runner]: "*" },
    }),
    "server.js": SERVER,
    "schedule.js": saveAfter(delayMs),
  });
  await glomers(folder, "test", ...COUNTER, ...args);
  await glomers(folder, "shrink", "store/latest");
  copyFileSync(join(folder, "store/latest/test.txt"), join(folder, "bug.test.js"));
  return folder;
}

/** Runs the test from another folder, as a workspace's runner does. */
function runWith(folder: string, schedule: string) {
  writeFileSync(join(folder, "schedule.js"), schedule);
  return spawnSync(process.execPath, ["../bug.test.js"], { cwd: join(folder, "store"), encoding: "utf8" });
}

function readScript(folder: string): readonly string[] {
  const source = readFileSync(join(folder, "bug.test.js"), "utf8");
  return [...source.matchAll(/^ +"(.*)",$/gm)].map(([, line = ""]) => line);
}

const toArguments = (lines: readonly string[]) => lines.flatMap((line) => ["--at", line]);

const FAILED = { status: 1, stdout: expect.stringContaining("SimulationError") };

test("random seeds catch a bug that an edit has moved out of the script's reach", {
  tags: "nightly",
}, async () => {
  const faults = "--faults kill --aim --nemesis-interval 0.3 --rate 10 --time-limit 3 --final-phase";
  const folder = await pasteTest("node", 5, faults.split(" "));
  expect(runWith(folder, saveAfter(1))).toMatchObject(FAILED);
  expect(runWith(folder, saveAfter(500))).toMatchObject(FAILED);
  const fixed = runWith(folder, "export const schedule = (node, save) => save();");
  expect(fixed).toMatchObject({ status: 0 });
});

test.each([
  [
    "at an event starts as early as it can",
    "1.049-1.1s kill n0 before write",
    /^0\S*s kill n0 before write$/,
  ],
  ...includeIfNightly([
    "in a short window waits for the reply that opens it",
    "1.03-1.1s kill n0",
    /^0\S*s kill n0 after send add_ok$/,
  ]),
])("a kill %s", async (_, kill, shrunkKill) => {
  const unfired = "1.5s kill n0 after send ad_ok";
  const folder = await pasteTest("node", 50, toArguments(["1s n0 add 4", kill, unfired, "2s n0 read"]));
  expect(readScript(folder).filter((line) => line.includes("kill"))).toEqual([
    expect.stringMatching(shrunkKill),
  ]);
  expect((await readFindings(folder)).map(({ kind }) => kind)).not.toContain("unfired-fault");
  expect(runWith(folder, saveAfter(1))).toMatchObject(FAILED);
});

test("a kill whose timing does not matter waits for no event", async () => {
  const folder = await pasteTest("node", 1e6, toArguments(["1s n0 add 4", "1.5-1.6s kill n0", "2s n0 read"]));
  expect(readScript(folder)).toContainEqual(expect.stringMatching(/kill n0$/));
});

test("Vitest relates the test to the module's imports", { tags: "nightly" }, async () => {
  const folder = await pasteTest(
    "vitest",
    50,
    toArguments(["1s n0 add 4", "1.03-1.1s kill n0", "2s n0 read"]),
  );
  symlinkSync(VITEST, join(folder, "node_modules/vitest"));
  const args = [join(VITEST, "vitest.mjs"), "related", "--run", "schedule.js"];
  const vitest = spawnSync(process.execPath, args, { cwd: folder, encoding: "utf8" });
  expect(vitest).toMatchObject({ status: 1, stderr: expect.stringContaining("SimulationError") });
});

test("a run with an unfired fault has no verdict, also when it is stored", async () => {
  const folder = createLibraryProject({ "server.js": SERVER, "schedule.js": saveAfter(5) });
  const line = "0.5-0.6s kill n0 after send ad_ok";
  const live = await glomers(folder, "test", ...COUNTER, "--time-limit", "2", "--at", line);
  expect(live).toMatchObject({ code: 2, out: expect.stringContaining(line) });
  expect(await readFindings(folder)).toMatchObject([{ kind: "unfired-fault", severity: "error" }]);
  expect(readFileSync(join(folder, "store/latest/page.html"), "utf8")).toContain(line);
});

test("explore gives no verdict if a fault fires in no order", async () => {
  const folder = createLibraryProject({ "server.js": SERVER, "schedule.js": saveAfter(5) });
  const line = "0-0.1s kill n0 after send ad_ok";
  const script = toArguments(["0s n0 add 4", line, "1s n0 read"]);
  const command = "explore -w g-counter --module server.js --node-count 1".split(" ");
  const explored = await glomers(folder, ...command, ...script);
  expect(explored).toMatchObject({ code: 2, out: expect.stringContaining(`"${line}" never fired`) });
});
