/**
 * Plants each bug of raft-bugs.ts, and counts the seeds until a sweep with all faults finds it. `--bug NAME`
 * selects one, and `--against FILE` also sweeps with the `bin.js` of another build. Arguments after `--` go to
 * the sweep, as in `node bench/raft.ts -- --from 1001 --seeds 500`.
 *
 * The sweep uses no custom invariants. Its 100 seeds may miss two bugs: counting the votes of an earlier term,
 * and forgetting the vote in a restart. Both need overlapping elections, which random faults seldom cause.
 */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { parseArgs } from "node:util";
import { CLI_BIN, sweepUntilFailure } from "./measure-search.ts";
import { plantBug, RAFT_BUGS } from "./raft-bugs.ts";

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { against: { type: "string" }, bug: { type: "string", multiple: true } },
});
const bugs = Object.entries(RAFT_BUGS).filter(([name]) => values.bug?.includes(name) ?? true);
if (bugs.length === 0) throw new Error(`--bug must be one of ${Object.keys(RAFT_BUGS).join(", ")}`);

const builds = new Map([["seeds", CLI_BIN]]);
if (values.against !== undefined) builds.set("seeds before", values.against);
const scratch = mkdtempSync(join(tmpdir(), "glomers-raft-"));

function countSeeds(bin: string, program: string): string {
  const args = ["-w", "lin-kv", "--module", program, "--store", join(scratch, "store"), ...positionals];
  const { hasFailure, seeds } = sweepUntilFailure(bin, args);
  return hasFailure ? String(seeds) : `not in ${seeds}`;
}

function printRow(name: string, cells: readonly string[]): void {
  process.stdout.write(`${name.padEnd(26)}${cells.map((cell) => cell.padStart(14)).join("")}\n`);
}

try {
  printRow("bug", [...builds.keys()]);
  for (const [name, patches] of bugs) {
    const program = plantBug(patches, join(scratch, name));
    const cells = [...builds.values()].map((bin) => countSeeds(bin, program));
    printRow(name, cells);
  }
} finally {
  rmSync(scratch, { recursive: true });
}
