/** Loads the options and seed of a stored run from its run.json. */

import { existsSync } from "node:fs";
import { join, resolve } from "node:path";
import type { Finding } from "@gossip-glomers/diagnostics";
import { OptionError, parseTestArguments, type ReadFile, type TestOptions } from "@gossip-glomers/engine";
import { checkRun, NO_OVERRIDES, readRecordedOptions } from "@gossip-glomers/engine/stored";
import { disk, findRuns, readTrace, traceFile } from "@gossip-glomers/trace/store";
import type { TestCase } from "../run/test.ts";
import { replaceMissingLink } from "../store/find-runs.ts";
import type { NamedWorkload } from "../workload/named-workload.ts";
import { withLatency } from "./changes.ts";

/**
 * Returns a run's folder.
 *
 * @param name - the run's folder, or a seed, which selects the latest run in `store` with that seed
 * @throws {OptionError} if there is no such run
 */
export function findStoredCase(name: string, store: string, directory: string): string {
  const path = replaceMissingLink(resolve(directory, name));
  return existsSync(path) ? path : findRunBySeed(name, resolve(directory, store));
}

/**
 * @param named - replaces the recorded workload
 * @throws {OptionError} if the run's command was not recorded, or it needs a workload file
 */
export function loadStoredCase(folder: string, readFile: ReadFile, named: NamedWorkload | null): TestCase {
  const recorded = readRecordedOptions(folder, disk);
  if (recorded === null) {
    throw new OptionError(
      `${join(folder, "run.json")} does not contain the command of the run: pass the folder of a glomers run`,
    );
  }
  const { testArguments, programArguments, seed } = recorded;
  // The last -w wins.
  const argv = named === null ? testArguments : [...testArguments, "-w", named.reference];
  const options = parseTestArguments(argv, programArguments, readFile, named?.workload);
  return { options: withRecordedLatency(options, folder), seed };
}

/**
 * Reads the run's actual latency from its trace. We cannot rely on the default, because it depends on the
 * program and used to be 0.
 */
function withRecordedLatency(options: TestOptions, folder: string): TestOptions {
  if (options.isLatencyFixed || traceFile(folder) === null) return options;
  const recorded = readTrace(folder).header.options.latency;
  return typeof recorded === "number" ? withLatency(options, recorded) : options;
}

/** Returns a stored run's first finding if that finding is an error, or null otherwise. */
export function readLeadingError(folder: string, named: NamedWorkload | null): Finding | null {
  const [first] = checkRun(folder, { ...NO_OVERRIDES, workload: named?.workload ?? null }, disk).findings;
  return first?.severity === "error" ? first : null;
}

function findRunBySeed(seed: string, store: string): string {
  const runs = /^\d+$/.test(seed) && existsSync(store) ? findRuns(store) : [];
  const found = runs.findLast((run) => readRecordedOptions(run, disk)?.seed === Number(seed));
  if (found === undefined) {
    throw new OptionError(
      `There is no folder ${seed} and no run with this seed in ${store}: pass a failing run`,
    );
  }
  return found;
}
