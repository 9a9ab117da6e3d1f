/** An option of `test` that makes sense for another command works there, and so do the commands in reports. */

import { join } from "node:path";
import { splitShellWords } from "@gossip-glomers/engine";
import { runOfEvents } from "@gossip-glomers/history";
import { readTrace } from "@gossip-glomers/history/store";
import { describe, expect, it } from "vitest";
import { fixture, glomers, useTempDirectories } from "./glomers.ts";

const createDirectory = useTempDirectories();

const ECHO = fixture("echo-server.mjs");
const readLatestTrace = (path: string) => readTrace(join(path, "store/latest"));

describe("challenges", () => {
  it.each([
    [["--maelstrom-compat"], { "maelstrom-compat": true }],
    [["--preempt", "5"], { preempt: 5 }],
  ])("passes %j on, and does not count the row as passed", async (option, recorded) => {
    const { path } = createDirectory();
    const { code, out } = await glomers(path, "challenges", "1", "--module", ECHO, ...option);
    expect(code).toBe(0);
    expect(out).toContain(`This is not a full pass: that needs a run without ${option.join(" ")}.`);
    expect(readLatestTrace(path).header.options).toMatchObject(recorded);

    const list = async () => (await glomers(path, "challenges", "--list", "--module", ECHO)).out;
    const before = await list();
    await glomers(path, "challenges", "1", "--module", ECHO);
    expect(await list()).not.toBe(before);
  });

  it("rejects a bad value before any run", async () => {
    const { path } = createDirectory();
    const { code, err } = await glomers(path, "challenges", "1", "--module", ECHO, "--preempt", "x");
    expect([code, err]).toEqual([254, expect.stringContaining('Failed to validate "--preempt x"')]);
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

it.each([
  "test -w broadcast --node-count 3 --time-limit 5 --nemesis partition --nemesis-interval 1 --seed 1 --verbose",
  "challenges 3c --seed 1",
  "sweep -w broadcast --seeds 3 --max-failures 1 --time-limit 3 --budget 1",
])("every command that the report of `%s` suggests runs", async (line) => {
  const { path } = createDirectory();
  const words = [...line.split(" "), "--module", fixture("send-once.mjs")];
  const { out } = await glomers(path, ...words);
  const commands = [
    ...out
      .replace(/ \\\n\s*/g, " ")
      .matchAll(/(?<!")\bglomers ((?:test|check|challenges|sweep|shrink) .*)$/gm),
  ];
  expect(commands.length).toBeGreaterThan(0);
  for (const [, command = ""] of commands) {
    const { code, err } = await glomers(path, ...splitShellWords(command));
    expect({ command, code, err }).toMatchObject({ command, code: 1 });
  }
});
