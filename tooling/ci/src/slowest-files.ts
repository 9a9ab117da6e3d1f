/** Prints the slowest files in the slow test suite. The durations come from each package's latest run. */
import { existsSync, readFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { type FileDuration, getDurationsFile } from "@gossip-glomers/config/durations";
import { getPackagesSync } from "@manypkg/get-packages";

const PRINTED_FILE_COUNT = 10;

const root = resolve(import.meta.dirname, "../../..");

function readDurations(folder: string): FileDuration[] {
  const path = join(root, folder, getDurationsFile("slow"));
  if (!existsSync(path)) return [];
  const durations: readonly FileDuration[] = JSON.parse(readFileSync(path, "utf8"));
  return durations.map(({ file, durationMs }) => ({ file: join(folder, file), durationMs }));
}

const durations = getPackagesSync(root).packages.flatMap(({ relativeDir }) => readDurations(relativeDir));
durations.sort((a, b) => b.durationMs - a.durationMs);

process.stdout.write("The slowest files of the slow tests, which have shared the processors:\n");
for (const { file, durationMs } of durations.slice(0, PRINTED_FILE_COUNT)) {
  process.stdout.write(`${(durationMs / 1000).toFixed(0).padStart(5)} s  ${file}\n`);
}
