/** Kills the executables in real time. As on Maelstrom, they have no data directory. */
import { execFile } from "node:child_process";
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { createRequire } from "node:module";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { promisify } from "node:util";
import { beforeEach, describe, expect, test } from "vitest";

const { resolve } = createRequire(import.meta.url);
const GLOMERS = join(dirname(resolve("@gossip-glomers/cli/package.json")), "dist/bin.js");

let folder: string;

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), "journal-test-"));
  mkdirSync(join(folder, "tmp"));
  return () => rmSync(folder, { recursive: true });
});

/** Rejects unless all runs are valid. */
async function runGlomers(command: string, ...args: string[]): Promise<void> {
  const options = ["--recovery", "1", "--env", "GLOMERS_DATA_DIR="];
  await promisify(execFile)(process.execPath, [GLOMERS, command, ...options, ...args], { cwd: folder });
}

function findBin(name: string): string {
  return join(dirname(resolve(`@gossip-glomers/${name}`)), "bin.js");
}

describe.each([
  {
    name: "broadcast",
    workload: ["-w", "broadcast"],
    write: (value: number) => `broadcast ${value}`,
    read: "read",
  },
  {
    name: "txn",
    workload: ["-w", "txn-rw-register", "--consistency-models", "causal"],
    write: (value: number) => `txn [[:w ${value % 10} ${value}]]`,
    read: "txn [[:r 1 nil] [:r 2 nil] [:r 3 nil]]",
  },
])("$name", ({ name, workload, write, read }) => {
  /** Writes a value, kills all nodes, and returns the values that a read then finds. */
  async function writeKillAndRead(value: number): Promise<number[]> {
    const store = join(folder, `store-${value}`);
    const script = [`0s n0 ${write(value)}`, "1-1.2s kill n0 n1", `4s n0 ${read}`];
    // All tests share one temporary directory, as on Maelstrom.
    const options = ["--bin", findBin(name), "--store", store, "--env", `TMPDIR=${join(folder, "tmp")}`];
    await runGlomers(
      "test",
      "--node-count=2",
      ...workload,
      ...options,
      ...script.flatMap((line) => ["--at", line]),
    );
    const history = readFileSync(join(store, "latest/history.txt"), "utf8").split("\n");
    const reply = history.find((line) => /:ok.*(:read|:r 1)/.test(line)) ?? "";
    return Array.from(reply.matchAll(/\b73\d\b/g), Number);
  }

  test("keeps a write when all nodes are killed, and shares it with no other test", async () => {
    expect(await Promise.all([731, 732].map(writeKillAndRead))).toEqual([[731], [732]]);
    const earlierFolders = readdirSync(join(folder, "tmp"));
    expect(await writeKillAndRead(733)).toEqual([733]);
    const folders = readdirSync(join(folder, "tmp"));
    expect(folders).toHaveLength(2);
    expect(earlierFolders.filter((earlier) => folders.includes(earlier))).toEqual([]);
  });
});

test("the runs of a sweep share no journal, although one process starts them all at once", async () => {
  const sweep = ["--seeds=4", "--jobs=4", "--node-counts=2", "--time-limit=3", "--faults=kill", "--budget=0"];
  await expect(
    runGlomers("sweep", "-w", "broadcast", "--bin", findBin("broadcast"), ...sweep),
  ).resolves.toBeUndefined();
});
