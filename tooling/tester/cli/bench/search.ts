/**
 * Measures the CPU time of a workload's checker on history files, without starting Node or reading the files.
 *
 *     node bench/search.ts WORKLOAD FILE…
 *
 * WORKLOAD is a name or a file, as for `-w`.
 * Each history gets a process of its own. Its first round includes compiling the checker, as in `glomers check`.
 * The warm time is the best of 20 rounds in that process.
 *
 * To measure the example `kv` without `leadsTo`, copy its source, delete that function, and pass the copy as WORKLOAD.
 * Porcupine has no such optimisation. To measure it on the histories in its `test_data/kv`, run this in its clone:
 *
 *     go test -run '^$' -bench 'Kv[0-9]' -cpu 1
 */
import { spawnSync } from "node:child_process";
import { basename } from "node:path";
import { setTimeout } from "node:timers/promises";
import { resolveWorkload } from "@gossip-glomers/runner/workload/resolve-workload";
import { readStoredRun, runOfHistory } from "@gossip-glomers/trace";
import { disk } from "@gossip-glomers/trace/store";

const ROUNDS = 20;

/**
 * A pause after reading the history, so that V8's background compilation and garbage collection end before
 * timing starts.
 */
const SETTLE_MS = 300;

async function measureFile(reference: string, path: string): Promise<void> {
  const run = runOfHistory(readStoredRun(path, disk).history);
  const workload = await resolveWorkload(reference, process.cwd());
  const check = workload.createChecker({ consistencyModels: ["strict-serializable"] });
  await setTimeout(SETTLE_MS);
  const rounds = Array.from({ length: ROUNDS }, () => {
    const start = process.cpuUsage();
    const { valid } = check(run, { maelstromCompat: false });
    const { user, system } = process.cpuUsage(start);
    return { valid, ms: (user + system) / 1000 };
  });
  const [first] = rounds;
  const bestMs = Math.min(...rounds.map(({ ms }) => ms));
  const times = `first round ${first?.ms.toFixed(1)} ms, best ${bestMs.toFixed(1)} ms`;
  process.stdout.write(`${basename(path)}: valid ${first?.valid}, ${times}\n`);
}

const [workload, ...paths] = process.argv.slice(2);
if (workload === undefined || paths.length === 0)
  throw new Error("Usage: node bench/search.ts WORKLOAD FILE…");
for (const path of paths) {
  if (paths.length === 1) await measureFile(workload, path);
  else spawnSync(process.execPath, [import.meta.filename, workload, path], { stdio: "inherit" });
}
