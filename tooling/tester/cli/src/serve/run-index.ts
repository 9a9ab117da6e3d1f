import { existsSync, realpathSync, statSync } from "node:fs";
import { join, relative, sep } from "node:path";
import type { RunProgress } from "@gossip-glomers/engine/data";
import { readJudgedRun, readShrunkRun } from "@gossip-glomers/engine/stored";
import { summarizeProgress, summarizeRun } from "@gossip-glomers/report";
import type { ListedRun } from "@gossip-glomers/report/html";
import { measureRun } from "@gossip-glomers/runner/memory/admit-run";
import { findCurrentRun } from "@gossip-glomers/runner/store/find-runs";
import { readStoredSummary } from "@gossip-glomers/runner/store/page-file";
import { readBytes } from "@gossip-glomers/trace/file-system";
import { disk, findRuns } from "@gossip-glomers/trace/store";

/**
 * Assume that a run was killed if its history has not grown for this long. This must exceed the 10 s recovery
 * phase.
 */
const MAX_SILENCE_MS = 15_000;

/** Enough of a history's end to contain its last operation. */
const EXCERPT_BYTES = 8000;

type RunStatus = ListedRun["status"];

/**
 * Lists the runs of a store. The page polls this list, so it must be cheap: a run's summary comes from its
 * stored page, and a run without one is checked only on request.
 */
export class RunIndex {
  readonly #store: string;
  /** `version` changes when a run that had not finished writes more. */
  readonly #cache = new Map<string, { readonly version: string; readonly status: RunStatus }>();

  /** @param store - an absolute path, which need not exist yet */
  constructor(store: string) {
    this.#store = store;
  }

  /**
   * Lists the runs, newest first.
   *
   * @param namesToCheck - may be untrusted
   */
  async list(namesToCheck: readonly string[] = []): Promise<readonly ListedRun[]> {
    const runs: ListedRun[] = [];
    for (const directory of this.#listDirectories()) {
      const name = this.#toName(directory);
      runs.push({ name, status: await this.#readStatus(directory, namesToCheck.includes(name)) });
    }
    return runs.sort((a, b) => getTimestamp(b).localeCompare(getTimestamp(a)));
  }

  /**
   * Looks up a run by its name from `list`. Returns the run's folder, or null. Safe to call with an untrusted
   * name.
   */
  find(name: string): string | null {
    return this.#listDirectories().find((directory) => this.#toName(directory) === name) ?? null;
  }

  #listDirectories(): readonly string[] {
    return existsSync(this.#store) ? findRuns(this.#store) : [];
  }

  #toName(directory: string): string {
    return relative(this.#store, directory).split(sep).join("/");
  }

  async #readStatus(directory: string, mayCheck: boolean): Promise<RunStatus> {
    const cached = this.#cache.get(directory);
    if (cached?.version === FINISHED && cached.status !== UNCHECKED) return cached.status;
    const version = readVersion(directory);
    const progress = version === FINISHED ? null : readProgress(directory, this.#store);
    if (progress !== null) return summarizeProgress(progress);
    let status = cached?.version === version ? cached.status : (readStoredSummary(directory) ?? UNCHECKED);
    if (status === UNCHECKED && mayCheck) status = await checkRun(directory);
    this.#cache.set(directory, { version, status });
    return status;
  }
}

const FINISHED = "finished";
const UNCHECKED: RunStatus = { outcome: "unchecked", headline: "" };

function readVersion(directory: string): string {
  if (existsSync(join(directory, "results.edn"))) return FINISHED;
  const files = ["jepsen.log", "history.edn"].map((name) => join(directory, name));
  return files.map((file) => statSync(file, { throwIfNoEntry: false })?.size).join();
}

async function checkRun(directory: string): Promise<RunStatus> {
  if ((await measureRun(directory)).kind !== "fits")
    return { outcome: "unreadable", headline: "The run is too large to check here. Use glomers check." };
  try {
    return summarizeRun(readJudgedRun(directory, disk), readShrunkRun(directory, disk));
  } catch (error) {
    return { outcome: "unreadable", headline: error instanceof Error ? error.message : String(error) };
  }
}

/** Returns null unless the run is in progress. */
export function readProgress(directory: string, store: string): RunProgress | null {
  const history = join(directory, "history.edn");
  const isRunning =
    findCurrentRun(store) === realpathSync(directory) &&
    readVersion(directory) !== FINISHED &&
    existsSync(history) &&
    Date.now() - statSync(history).mtimeMs <= MAX_SILENCE_MS;
  if (!isRunning) return null;
  const elapsedNs = [...readTail(history, EXCERPT_BYTES).matchAll(/:time (\d+)/g)].at(-1)?.[1];
  return { elapsed: elapsedNs === undefined ? null : Number(elapsedNs) };
}

/** A run's name is `<workload>/<timestamp>`. */
function getTimestamp({ name }: ListedRun): string {
  return name.slice(name.lastIndexOf("/") + 1);
}

/** Reads the last bytes of a file, as UTF-8. */
function readTail(path: string, maxBytes: number): string {
  return readBytes(path, maxBytes, Math.max(statSync(path).size - maxBytes, 0)).toString();
}
