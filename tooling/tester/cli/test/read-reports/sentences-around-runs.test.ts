/**
 * Tests the text that commands print before and after their runs. Each test uses the shortest run that
 * triggers the text.
 */

import { cpSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { phrase, plainFinding } from "@gossip-glomers/diagnostics";
import { writePartFile } from "@gossip-glomers/runner/store/part-file";
import { MAELSTROM_RUNS } from "@gossip-glomers/test-utils/corpus";
import { createProject } from "@gossip-glomers/test-utils/create-project";
import { expect, it } from "vitest";
import { ONE_ECHO } from "../utils/echo-runs.ts";
import { fixture, glomers, glomersInstalledIn } from "../utils/glomers.ts";

it("a pass leads to the next part", async () => {
  const args = ["challenges", "1", "--maelstrom-compat", "--module", fixture("servers.mjs")];
  expect((await glomers(createProject({}), ...args)).out).toMatch(/^Next is challenge 2, .*^To begin 2:$/ms);
});

it("the stored run of a failed part names the part, and explains its numbers", async () => {
  const row = { challenge: "1", run: "smoke", outcome: "failed", shortfalls: ["it is wrong"], finding: null };
  const folder = createProject({ "run/row.json": JSON.stringify(row) });
  cpSync(join(MAELSTROM_RUNS, "echo/015"), join(folder, "run"), { recursive: true });
  const { out } = await glomers(folder, "check", "run");
  expect(out).toMatch(/^Part +Challenge 1 failed: it is wrong\.$/m);
  expect(out).toMatch(/^Numbers +"operation N" refers to entry N .*history\.edn/m);
});

/** Maelstrom's checker accepts this read of nil after a write. */
const LOST_WRITE = [
  { type: "invoke", f: "write", value: [0, 4] },
  { type: "ok", f: "write", value: [0, 4] },
  { type: "invoke", f: "read", value: [0, null] },
  { type: "ok", f: "read", value: [0, null] },
].map((entry, index) => JSON.stringify({ ...entry, process: 0, time: index }));

async function checkLostWrite(results: string): Promise<string> {
  const folder = createProject({ "run/history.json": LOST_WRITE.join("\n"), "run/results.edn": results });
  return (await glomers(folder, "check", "run")).out.replace(/\s+/g, " ");
}

it("Maelstrom's verdict is given for a run of Maelstrom, but not for another Jepsen test", async () => {
  const maelstrom = await checkLostWrite("{:valid? true, :net {:valid? true}}");
  expect(maelstrom).toMatch(/Maelstrom misses this bug .* add --maelstrom-compat\./);
  const jepsen = await checkLostWrite("{:valid? true}");
  expect(jepsen).toMatch(/^INVALID/);
  expect(jepsen).not.toContain("Maelstrom");
});

it("operation numbers refer to the history file that the run has", async () => {
  expect(await checkLostWrite("{:valid? true}")).toContain("entry N (from 0) of history.json,");
});

it("operation numbers refer to the log if the run stored no history", async () => {
  const entries = ["0\t:invoke\t:generate\tnil", "0\t:ok\t:generate\t1"];
  const lines = [...entries, ...entries].map(
    (entry) => `2024-01-01 00:00:00,000{GMT}\tINFO\t[jepsen worker 0] jepsen.util: ${entry}\n`,
  );
  const folder = createProject({ "run/jepsen.log": lines.join("") });
  const { out } = await glomers(folder, "check", "run", "-w", "unique-ids");
  expect(out).toContain("entry N (from 0) of the history in jepsen.log,");
});

it.each([
  [
    "a requirement that its valid run broke",
    {
      finding: plainFinding("disqualified", "error", {
        headline: phrase("challenge-unmet", { text: "It waits." }),
      }),
    },
    1,
  ],
  ["nothing in this run", { finding: null }, 0],
])("check exits by what a part failed for: %s", async (_, fields, exitCode) => {
  const folder = createProject({});
  await glomers(folder, "test", ...ONE_ECHO, "--module", fixture("servers.mjs"));
  const row = { challenge: "1", run: "smoke", outcome: "failed", shortfalls: ["it waits"] } as const;
  writePartFile(join(folder, "store/latest"), { ...row, ...fields });
  for (const paths of [["store/latest"], ["store/latest", "store/latest"]]) {
    const { code, out } = await glomers(folder, "check", ...paths);
    expect([code, out.includes("FAILED")]).toEqual([exitCode, exitCode === 1]);
  }
});

it("the solutions say that they are simulated, and not the folder's node", async () => {
  const installation = createProject({
    "packages/echo/package.json": '{ "exports": "./server.mjs" }',
    "packages/echo/server.mjs": readFileSync(fixture("servers.mjs"), "utf8"),
  });
  const folder = createProject({ "main.py": '"init_ok dest in_reply_to"' });
  const { out } = await glomersInstalledIn(
    installation,
    folder,
    "challenges",
    "--solutions",
    "--virtual",
    "--maelstrom-compat",
  );
  expect(out).toMatch(/^Program {2}the solutions that come with glomers \(not your code\)$/m);
  expect(out).toContain("This is a simulation in virtual time");
});

it("valid runs are not shrunk, and `clean` says how many it deletes", async () => {
  const folder = createProject({});
  for (const seed of ["1", "2"])
    await glomers(folder, "test", ...ONE_ECHO, "--module", fixture("servers.mjs"), "--seed", seed);
  const shrunk = await glomers(folder, "shrink", "store/latest");
  expect(shrunk).toEqual({
    code: 0,
    out: "The run does not fail, so there is nothing to shrink.\n",
    err: "",
  });
  expect((await glomers(folder, "clean", "--keep", "1")).out).toContain("would delete 1 run of 2 in store");
  expect((await glomers(folder, "clean", "--keep", "1", "--delete")).out).toMatch(
    /^Deleted 1 run of 2 in store/,
  );
});
