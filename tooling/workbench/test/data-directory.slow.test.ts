/** The files of nodes, in real and in virtual time. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { exitCode } from "../src/cli/exit-code.ts";
import { fixture, glomers, scriptOperations, useTempDirectories } from "./glomers.ts";

const createDirectory = useTempDirectories();

const TEST = ["test", "-w", "unique-ids", "--bin", fixture("durable_ids.py"), "--node-count", "2"];

test.concurrent("a node's data directory survives a kill, and is not kept with a valid run", async () => {
  const directory = createDirectory();
  const before = scriptOperations("n0 generate", "n1 generate");
  const args = [...before, "--at", "0.5-0.6s kill n1", "--at", "2s n1 generate"];
  const { code } = await glomers(directory.path, ...TEST, ...args);
  expect(code).toBe(exitCode.valid);
  const starts = directory.readCurrentRun("working-directory/starts.log").trim().split("\n");
  expect(starts.sort()).toEqual(["n0", "n1", "n1"]);
  expect(existsSync(join(directory.path, "store/current/data"))).toBe(false);
});

test.concurrent("each node and run starts with an empty data directory, which a failed run keeps", async () => {
  const directory = createDirectory();
  const script = scriptOperations("n0 generate", "n0 generate", "n1 generate");
  for (let run = 0; run < 2; run++) {
    const { code } = await glomers(directory.path, ...TEST, ...script, "--", "same");
    expect(code).toBe(exitCode.invalid);
    const history = directory.readCurrentRun("history.edn");
    expect(history.match(/:value "-1"/g)).toHaveLength(2);
    const counts = ["n0", "n1"].map((node) => Number(directory.readCurrentRun(`data/${node}/counter`)));
    expect(history.match(/:type :ok/g)).toHaveLength(counts.reduce((sum, count) => sum + count));
  }
});

const DURABLE_STORE = ["-w", "lin-kv", "--module", fixture("durable-lin-kv.mjs")];

test("a store that saves before it replies is linearizable under kills", async () => {
  const args = ["--node-counts", "1", "--faults", "kill", "--seeds", "5"];
  const { code, out } = await glomers(createDirectory().path, "sweep", ...DURABLE_STORE, ...args);
  expect(out).toContain("5 seeds: 5 valid");
  expect(code).toBe(exitCode.valid);
});

test("a store that replies first is shown its write, the kill and the read, and its log is kept", async () => {
  const directory = createDirectory();
  const script = ["0s n0 write [1 4]", "1s n0 write [1 5]", "1.2-1.5s kill n0", "2s n0 read [1 nil]"];
  const args = ["--node-count", "1", ...script.flatMap((line) => ["--at", line]), "--", "reply-first"];
  const { code, out } = await glomers(directory.path, "test", ...DURABLE_STORE, ...args);
  expect(code).toBe(exitCode.invalid);
  expect(out).toMatch(/write 5 to key 1.*n0 is killed.*n0 answers 4/s);
  expect(directory.readCurrentRun("data/n0/log")).toBe("[1,4]\n");
});
