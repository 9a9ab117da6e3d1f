/** Prints the duration of every slow test file in its latest run, with a total for each package. */
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join, resolve } from "node:path";
import type { FileDuration } from "@gossip-glomers/config/durations";
import { getPackagesSync } from "@manypkg/get-packages";

const root = resolve(import.meta.dirname, "../../..");

/** A package that splits its slow tests across tasks also has files named `slow-durations.TASK.json`. */
const DURATIONS_FILE = /^slow-durations(?:\.(.+))?\.json$/;

function readDurations(packageFolder: string): FileDuration[] {
  const folder = join(packageFolder, ".turbo");
  if (!existsSync(folder)) return [];
  return readdirSync(folder).flatMap((name) => {
    const match = DURATIONS_FILE.exec(name);
    if (match === null) return [];
    const suffix = match[1] === undefined ? "" : ` (${match[1]})`;
    const durations: readonly FileDuration[] = JSON.parse(readFileSync(join(folder, name), "utf8"));
    return durations.map(({ file, durationMs }) => ({ file: file + suffix, durationMs }));
  });
}

function printRow(durationMs: number, label: string): void {
  process.stdout.write(`${(durationMs / 1000).toFixed(1).padStart(7)} s  ${label}\n`);
}

const packages = getPackagesSync(root).packages.map(({ dir, relativeDir }) => {
  const files = readDurations(dir).sort((a, b) => b.durationMs - a.durationMs);
  const totalMs = files.reduce((sum, { durationMs }) => sum + durationMs, 0);
  return { relativeDir, files, totalMs };
});
packages.sort((a, b) => b.totalMs - a.totalMs);

process.stdout.write("Durations of the slow tests, which shared the processors:\n");
for (const { relativeDir, files, totalMs } of packages) {
  if (files.length === 0) continue;
  printRow(totalMs, relativeDir);
  for (const { file, durationMs } of files) printRow(durationMs, `  ${file}`);
}
