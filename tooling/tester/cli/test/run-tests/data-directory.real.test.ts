/** The files of nodes that run as processes. */
import { existsSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { exitCode } from "../../src/terminal/exit-code.ts";
import { fixture, glomers, scriptOperations, useTempDirectories } from "../utils/glomers.ts";

const createDirectory = useTempDirectories();

const TEST = ["test", "-w", "unique-ids", "--bin", fixture("durable_ids.py"), "--node-count", "2"];

test("a node's data directory survives a kill, and is not kept with a valid run", async () => {
  const directory = createDirectory();
  const before = scriptOperations("n0 generate", "n1 generate");
  const args = [...before, "--at", "0.5-0.6s kill n1", "--at", "2s n1 generate"];
  const { code } = await glomers(directory.path, ...TEST, ...args);
  expect(code).toBe(exitCode.valid);
  const starts = directory.readCurrentRun("working-directory/starts.log").trim().split("\n");
  expect(starts.sort()).toEqual(["n0", "n1", "n1"]);
  expect(existsSync(join(directory.path, "store/current/data"))).toBe(false);
});

test("each node and run starts with an empty data directory, which a failed run keeps", async () => {
  const directory = createDirectory();
  // The runs have no final phase, because its probes would use up IDs that the history omits.
  const script = scriptOperations("n0 generate", "n0 generate", "n1 generate");
  for (let run = 0; run < 2; run++) {
    const { code } = await glomers(directory.path, ...TEST, ...script, "--no-final-phase", "--", "same");
    expect(code).toBe(exitCode.invalid);
    const history = directory.readCurrentRun("history.edn");
    expect(history.match(/:value "-1"/g)).toHaveLength(2);
    const counts = ["n0", "n1"].map((node) => Number(directory.readCurrentRun(`data/${node}/counter`)));
    expect(history.match(/:type :ok/g)).toHaveLength(counts.reduce((sum, count) => sum + count));
  }
});

test("an empty GLOMERS_DATA_DIR in --env leaves the nodes without a data directory", async () => {
  const directory = createDirectory();
  const source = `require("node:readline").createInterface(process.stdin).on("line", (line) => {
    const { src, dest, body } = JSON.parse(line);
    const fields = body.type === "generate" ? { id: "in " + (process.env.GLOMERS_DATA_DIR || "memory") } : {};
    const reply = { type: body.type + "_ok", in_reply_to: body.msg_id, ...fields };
    console.log(JSON.stringify({ src: dest, dest: src, body: reply }));
  });`;
  writeFileSync(join(directory.path, "node.cjs"), source);
  const args = [
    "-w",
    "unique-ids",
    "--bin",
    "node node.cjs",
    "--node-count",
    "1",
    "--env",
    "GLOMERS_DATA_DIR=",
  ];
  await glomers(directory.path, "test", ...args, ...scriptOperations("n0 generate"));
  expect(directory.readCurrentRun("history.edn")).toContain('"in memory"');
});
