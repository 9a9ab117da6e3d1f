/** Reports which slow test files took longest in their latest run. */
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join, resolve } from "node:path";
import type { FileDuration } from "@gossip-glomers/config/durations";
import { getPackagesSync } from "@manypkg/get-packages";

const root = resolve(import.meta.dirname, "../../..");

/** A package that splits its slow tests across tasks also has files named `slow-durations.TASK.json`. */
const DURATIONS_FILE = /^slow-durations(?:\.(.+))?\.json$/;

const LISTED_FILE_COUNT = 20;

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

export function printSlowestFiles(): void {
  const files = getPackagesSync(root).packages.flatMap(({ dir, relativeDir }) =>
    readDurations(dir).map(({ file, durationMs }) => ({ path: `${relativeDir}/${file}`, durationMs })),
  );
  files.sort((a, b) => b.durationMs - a.durationMs);
  process.stdout.write("The slowest test files, which shared the processors:\n");
  for (const { path, durationMs } of files.slice(0, LISTED_FILE_COUNT)) {
    process.stdout.write(`${(durationMs / 1000).toFixed(1).padStart(7)} s  ${path}\n`);
  }
}
