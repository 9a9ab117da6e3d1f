/** Finds the runs of a store and their statuses, for `glomers serve`. */
import { existsSync, realpathSync, statSync } from "node:fs";
import { dirname, join, relative, sep } from "node:path";
import type { RunProgress } from "@gossip-glomers/engine/data";
import { readJudgedRun, readShrunkRun, SHRUNK_FOLDER } from "@gossip-glomers/engine/stored";
import { summarizeProgress, summarizeRun } from "@gossip-glomers/report";
import type { ListedRun } from "@gossip-glomers/report/html";
import { measureRun } from "@gossip-glomers/runner/memory/admit-run";
import { findCurrentRun } from "@gossip-glomers/runner/store/find-runs";
import { PAGE_FILE, readStoredSummary } from "@gossip-glomers/runner/store/page-file";
import { readBytes } from "@gossip-glomers/trace/file-system";
import { disk, findRuns } from "@gossip-glomers/trace/store";

/** Assume that a run was killed if it has written nothing for this long. This must exceed the 10 s recovery phase. */
const MAX_SILENCE_MS = 15_000;

/** Enough of a history's end to contain its last operation. */
const EXCERPT_BYTES = 8000;

/** The files that grow during a run. Maelstrom writes its history only at the end, but logs each operation. */
const GROWING_FILES = ["history.edn", "jepsen.log"];

/**
 * A run's status is read again when one of these paths changes. A run keeps changing after its results are
 * stored, for example when it is shrunk. The folder itself changes whenever a file is added or replaced.
 */
const WATCHED_PATHS = [".", ...GROWING_FILES, "results.edn", PAGE_FILE, SHRUNK_FOLDER];

type RunStatus = ListedRun["status"];

/**
 * Lists the runs of a store. The page polls this list, so it must be cheap: a run's summary comes from its
 * stored page, and a run without one is checked only on request.
 */
export class RunIndex {
  readonly #store: string;
  /** A status is reused until the run's `version` changes. */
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
    // If the user has named a single run, such as `store/latest`, it gets the name that it has in its store.
    const name = relative(this.#store, directory) || relative(findStore(directory), realpathSync(directory));
    return name.split(sep).join("/");
  }

  async #readStatus(directory: string, mayCheck: boolean): Promise<RunStatus> {
    const progress = readProgress(directory);
    if (progress !== null) return summarizeProgress(progress);
    const cached = this.#cache.get(directory);
    const version = readVersion(directory);
    let status = cached?.version === version ? cached.status : (readStoredSummary(directory) ?? UNCHECKED);
    if (status === UNCHECKED && mayCheck) status = await checkRun(directory);
    this.#cache.set(directory, { version, status });
    return status;
  }
}

const UNCHECKED: RunStatus = { outcome: "unchecked", headline: "" };

function readVersion(directory: string): string {
  const stats = WATCHED_PATHS.map((path) => statSync(join(directory, path), { throwIfNoEntry: false }));
  return JSON.stringify(stats.map((stat) => [stat?.ino, stat?.size, stat?.mtimeMs]));
}

/** A run's folder is `<store>/<workload>/<timestamp>`. */
function findStore(directory: string): string {
  return dirname(dirname(realpathSync(directory)));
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
export function readProgress(directory: string): RunProgress | null {
  const isRunning =
    !existsSync(join(directory, "results.edn")) &&
    GROWING_FILES.some((name) => hasChangedRecently(join(directory, name))) &&
    findCurrentRun(findStore(directory)) === realpathSync(directory);
  if (!isRunning) return null;
  const history = join(directory, "history.edn");
  if (!existsSync(history)) return { elapsed: null };
  const elapsedNs = [...readTail(history, EXCERPT_BYTES).matchAll(/:time (\d+)/g)].at(-1)?.[1];
  return { elapsed: elapsedNs === undefined ? null : Number(elapsedNs) };
}

function hasChangedRecently(file: string): boolean {
  const stat = statSync(file, { throwIfNoEntry: false });
  return stat !== undefined && Date.now() - stat.mtimeMs <= MAX_SILENCE_MS;
}

/** A run's name is `<workload>/<timestamp>`. */
function getTimestamp({ name }: ListedRun): string {
  return name.slice(name.lastIndexOf("/") + 1);
}

/** Reads the last bytes of a file, as UTF-8. */
function readTail(path: string, maxBytes: number): string {
  return readBytes(path, maxBytes, Math.max(statSync(path).size - maxBytes, 0)).toString();
}
