/**
 * Maelstrom's stored runs, which `glomers check` must agree with: a sample in test-utils, and optionally more
 * in the folder that `GLOMERS_CORPUS` names. Each run's folder becomes a test case.
 */

import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { basename, dirname, join, relative } from "node:path";
import { type CheckSettings, NO_OVERRIDES, readSettings } from "@gossip-glomers/engine/stored";
import { MAELSTROM_RUNS } from "@gossip-glomers/test-utils/corpus";
import { findRuns } from "@gossip-glomers/trace/store";

export const CORPUS: string = process.env.GLOMERS_CORPUS ?? "";

export interface StoredCase {
  /** The path within the corpus, such as `echo/012`. */
  readonly name: string;
  readonly directory: string;
  /** The options that the run was made with. */
  readonly settings: CheckSettings;
}

/** Lists the runs in a folder, which need not exist. */
export function listStoredCases(root: string): readonly StoredCase[] {
  if (!existsSync(root)) return [];
  const index = readFileSync(join(root, "INDEX.md"), "utf8");
  return findRuns(root).map((directory) => ({
    name: relative(root, directory),
    directory,
    settings: readSettingsFromIndex(index, basename(dirname(directory)), basename(directory)),
  }));
}

/**
 * The index has a section for each workload, with a row for each run:
 *
 *     ## echo
 *     | 012 | true | ... | `test -w echo --bin BIN --node-count 1` | a note |
 *
 * A run without a row, such as one in `defects`, gets no overrides: its meta.json has the arguments. The
 * workload is never overridden, so that the tests also cover its detection.
 */
function readSettingsFromIndex(index: string, workload: string, run: string): CheckSettings {
  const section = index.split(/^## /m).find((text) => text.startsWith(`${workload}\n`)) ?? "";
  const row = section.split("\n").find((line) => line.startsWith(`| ${run} |`)) ?? "";
  const args = /`([^`]*)`/.exec(row)?.[1];
  return args === undefined ? NO_OVERRIDES : { ...readSettings(args.split(" ")), workload: null };
}

/** Writes a valid run of echo as Maelstrom stores it if gnuplot is missing: with the verdict unknown. */
export function writeRunWithoutGraphs(folder: string): void {
  const valid = join(MAELSTROM_RUNS, "echo/012");
  mkdirSync(folder);
  writeFileSync(join(folder, "history.edn"), readFileSync(join(valid, "history.edn")));
  const results = readFileSync(join(valid, "results.edn"), "utf8")
    .replace(
      /:perf \{[^}]*\},/,
      ':perf {:latency-graph {:valid? :unknown, :error "Error rendering plot, verify gnuplot is installed and reachable"},',
    )
    .replace(
      /:rate-graph \{:valid\? true\},\s+:valid\? true\}/,
      ":rate-graph {:valid? true}, :valid? :unknown}",
    )
    .replace(/:valid\? true\}\s*$/, ":valid? :unknown}\n");
  writeFileSync(join(folder, "results.edn"), results);
}
