/**
 * Regenerates the write-ups' tables and pictures from fresh runs, and compares them. `--update` saves the new
 * versions.
 */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { SimulatedRun } from "@gossip-glomers/cli/simulate";
import { root } from "@gossip-glomers/site/documents";
import { expect, test } from "vitest";
import { BROADCAST, COMPARISONS, formatRow, KAFKA_LOAD } from "./figures/designs.ts";
import { drawFailover } from "./figures/failover.ts";
import { raftServer } from "./figures/raft.ts";
import { runOnce } from "./figures/run.ts";
import { drawStaleRead, drawWatermark } from "./figures/stories.ts";
import { drawTradeOff } from "./figures/trade-off.ts";

const TABLE_TIMEOUT_MS = 600_000;

const locate = (path: string): string => join(root, "packages", path);

test.each(COMPARISONS)(
  "the table of $packageName has the figures of its designs",
  async (comparison) => {
    const file = locate(`${comparison.packageName}/README.md`);
    const lines = readFileSync(file, "utf8").split("\n");
    const runs = new Map<string, SimulatedRun>();
    for (const design of comparison.designs) {
      const index = lines.findIndex((line) => line.startsWith(`| ${design.name} |`));
      expect(index, `the row of ${design.name}`).not.toBe(-1);
      const prose = lines[index]?.split("|").at(-2);
      const run = await runOnce(design.server, comparison.load);
      lines[index] = `${await formatRow(comparison, design, run)}${prose}|`;
      runs.set(design.name, run);
    }
    await expect(lines.join("\n")).toMatchFileSnapshot(file);
    if (comparison !== BROADCAST) return;
    await expect(await drawTradeOff(runs)).toMatchFileSnapshot(locate("broadcast/docs/designs.svg"));
  },
  TABLE_TIMEOUT_MS,
);

test(
  "Raft serves the load of 5c on three nodes, at the cost that the write-up of kafka states",
  async () => {
    const { operations, messagesPerOperation } = await runOnce(raftServer, { ...KAFKA_LOAD, nodes: 3 });
    expect(operations.filter(({ outcome }) => outcome === "ok").length).toBeGreaterThan(18_000);
    const [, stated] =
      /(\S+) messages per operation on three nodes/.exec(readFileSync(locate("kafka/README.md"), "utf8")) ??
      [];
    expect(stated).toBe(messagesPerOperation.toPrecision(3));
  },
  TABLE_TIMEOUT_MS,
);

test.each([
  { path: "broadcast/docs/failover.svg", draw: drawFailover },
  { path: "g-counter/docs/stale-read.svg", draw: drawStaleRead },
  { path: "kafka/docs/watermark.svg", draw: drawWatermark },
])("$path shows its run", async ({ path, draw }) => {
  await expect(await draw()).toMatchFileSnapshot(locate(path));
});
