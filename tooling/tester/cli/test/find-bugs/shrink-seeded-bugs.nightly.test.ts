/** The shrinking at the end of a sweep must make each seeded bug small. */

import { expect, it } from "vitest";
import { exitCode } from "../../src/terminal/exit-code.ts";
import { glomers, useTempDirectories, variant } from "../utils/glomers.ts";

const createDirectory = useTempDirectories();

/** Reads the shrunk run's numbers of nodes, operations, faults and messages from the report. */
function parseSize(out: string): readonly number[] {
  const size = /in \d+ runs: (\d+) nodes?, (\d+) operations?, (\d+) faults?, (\d+) messages?\.$/m.exec(out);
  return size?.slice(1).map(Number) ?? [];
}

it.each([
  ["broadcast", "broadcast"],
  ["kafka", "kafka"],
  ["txn-rw-register", "txn"],
  ["unique-ids", "unique-ids"],
])("the %s variant is valid without a seeded bug", async (workload, module) => {
  const sweep = ["sweep", "-w", workload, "--module", variant(module), "--seeds", "3"];
  expect((await glomers(createDirectory().path, ...sweep)).out).toMatch(/^3 seeds: 3 valid/m);
});

it.each([
  ["broadcast", "broadcast", "tells-once", [2, 4, 1, 15]],
  ["kafka", "kafka", "offset-race", [2, 10, 1, 15]],
  ["txn-rw-register", "txn", "interleaves", [2, 3, 1, 15]],
  ["unique-ids", "unique-ids", "block-race", [2, 2, 0, 10]],
])(
  "shrinking gets a failure of %s (%s, bug %s) within its size bounds",
  async (workload, module, bug, bound) => {
    const { path } = createDirectory();
    const words = ["-w", workload, "--module", variant(module), "--max-failures", "1"];
    const { code, out } = await glomers(path, "sweep", ...words, "--", "--bug", bug);
    expect(code).toBe(exitCode.invalid);
    const size = parseSize(out);
    expect(size).toHaveLength(4);
    for (const [index, max] of bound.entries()) expect(size[index]).toBeLessThanOrEqual(max);
  },
);
