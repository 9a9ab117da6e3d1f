/** An option of `test` that makes sense for another command works there. */

import { join } from "node:path";
import { runOfEvents } from "@gossip-glomers/trace";
import { readTrace } from "@gossip-glomers/trace/store";
import { describe, expect, it } from "vitest";
import { describePartialPass } from "../../src/challenges/print/print-results.ts";
import { fixture, glomers, useTempDirectories } from "../utils/glomers.ts";

const createDirectory = useTempDirectories();

const ECHO = fixture("echo-server.mjs");
const readLatestTrace = (path: string) => readTrace(join(path, "store/latest"));

describe("challenges", () => {
  it.each([
    [["--maelstrom-compat"], { "maelstrom-compat": true }],
    [["--preempt", "5"], { preempt: 5 }],
  ])("passes %j on, and does not count the part as passed", async (option, recorded) => {
    const { path } = createDirectory();
    const { code, out } = await glomers(path, "challenges", "1", "--module", ECHO, ...option);
    expect(code).toBe(0);
    expect(out).toContain(describePartialPass(option));
    expect(readLatestTrace(path).header.options).toMatchObject(recorded);

    const list = async () => (await glomers(path, "challenges", "--list", "--module", ECHO)).out;
    const before = await list();
    await glomers(path, "challenges", "1", "--module", ECHO);
    expect(await list()).not.toBe(before);
  });

  it("rejects a bad value before any run", async () => {
    const { path } = createDirectory();
    const { code, err } = await glomers(path, "challenges", "1", "--module", ECHO, "--preempt", "x");
    expect([code, err]).toEqual([254, expect.stringContaining('"--preempt x"')]);
  });
});

describe("sweep", () => {
  const sweep = (path: string, module: string, ...options: readonly string[]) =>
    glomers(path, "sweep", "--module", fixture(module), "--seeds", "8", "--budget", "0", ...options);

  it("injects nothing with --faults none", async () => {
    const { path } = createDirectory();
    const options = ["-w", "broadcast", "--time-limit", "3", "--node-counts", "3"];
    expect((await sweep(path, "send-once.mjs", ...options)).code).toBe(1);
    expect((await sweep(path, "send-once.mjs", ...options, "--faults", "none")).code).toBe(0);
  });

  it("passes --fifo and --max-down on to each run", async () => {
    const { path } = createDirectory();
    const options = ["--faults", "kill", "--fifo", "--max-down", "1"];
    await sweep(path, "same-id.mjs", "-w", "unique-ids", "--time-limit", "2", ...options);
    expect(readLatestTrace(path).header.options).toMatchObject({ fifo: true, "max-down": 1 });
  });
});

describe.each([[[]], [["--aim"]]])("with kills and power losses %j", (aim) => {
  async function countMostNodesDown(...limit: readonly string[]): Promise<number> {
    const { path } = createDirectory();
    const faults = ["--faults", "kill,power-loss", "--nemesis-interval", "0.05", ...aim, ...limit];
    const run = ["-w", "echo", "--node-count", "5", "--rate", "100", "--time-limit", "10", "--seed", "1"];
    await glomers(path, "test", "--module", ECHO, ...run, ...faults);
    const down = new Set<string>();
    let most = 0;
    for (const { f, value } of runOfEvents(readLatestTrace(path).events).history) {
      if (!(value instanceof Map)) continue;
      for (const node of value.keys()) {
        if (f === "kill" || f === "power-loss") down.add(String(node));
        else down.delete(String(node));
      }
      most = Math.max(most, down.size);
    }
    return most;
  }

  it("--max-down limits the nodes that are down at once", async () => {
    expect(await countMostNodesDown()).toBeGreaterThan(2);
    expect(await countMostNodesDown("--max-down", "minority")).toBe(2);
    expect(await countMostNodesDown("--max-down", "1")).toBe(1);
  });
});
