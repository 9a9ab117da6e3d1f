/**
 * Sweeps the executables that must lose nothing by default. Unlike a `server` function, an executable writes its
 * journal as a file, on a simulated disk that drops unsynced data. `GLOMERS_SWEEP_SEEDS` sets the number of seeds.
 */
import { createRequire } from "node:module";
import { dirname, join } from "node:path";
import { simulate } from "@gossip-glomers/cli/simulate";
import { beforeEach, describe, test } from "vitest";
import { muteWarnings } from "./mute-warnings.ts";

const SEED_COUNT = Number(process.env.GLOMERS_SWEEP_SEEDS ?? 30);
const TIMEOUT_MS = SEED_COUNT * 10_000;

beforeEach(muteWarnings);

describe.each([
  { name: "broadcast", workload: "broadcast", options: "" },
  { name: "txn", workload: "txn-rw-register", options: "--consistency-models causal" },
] as const)("$name", { timeout: TIMEOUT_MS }, ({ name, workload, options }) => {
  const bin = join(dirname(createRequire(import.meta.url).resolve(`@gossip-glomers/${name}`)), "bin.js");
  const sweep = { workload, options, seeds: SEED_COUNT };

  test("loses nothing in random kills, power losses and partitions", async () => {
    await simulate(bin, { ...sweep, faults: ["kill", "power-loss", "partition"] });
  });

  test("loses nothing if all nodes crash at once", async () => {
    const script = [
      "2-6s cut n1",
      "3-3.5s kill n0 n1 n2",
      "5-5.5s power-loss n0 n1 n2",
      "8-8.1s power-loss n0 n1 n2",
    ];
    await simulate(bin, { ...sweep, nodes: 3, script });
  });
});
