import { existsSync, realpathSync, statSync } from "node:fs";
import { join, relative, sep } from "node:path";
import { type RunSummary, readTitle } from "@gossip-glomers/report/html";
import { findCurrentRun } from "@gossip-glomers/runner/store/find-runs";
import { isPageOutdated, PAGE_FILE } from "@gossip-glomers/runner/store/write-page";
import { readBytes, readHead } from "@gossip-glomers/trace/file-system";
import { findRuns } from "@gossip-glomers/trace/store";

/**
 * Assume that a run was killed if its history has not grown for this long. This must exceed the 10 s recovery
 * phase.
 */
const MAX_SILENCE_MS = 15_000;

/** Enough of a file's start or end to contain a page's title, or a history's last operation. */
const EXCERPT_BYTES = 2000;

/** Enough of the end of results.edn to contain the overall `:valid?`, which is its last entry. */
const VERDICT_BYTES = 100;

type RunStatus = Pick<RunSummary, "state" | "text">;

/**
 * Summarises the runs of a store. The page polls this list, so it must be cheap: only the ends of files are
 * read, and the status of a finished run is cached.
 */
export class RunIndex {
  readonly #store: string;
  readonly #finishedRuns = new Map<string, RunStatus>();

  /** @param store - an absolute path, which need not exist yet */
  constructor(store: string) {
    this.#store = store;
  }

  /** Lists the runs, newest first. */
  list(): readonly RunSummary[] {
    const runs = this.#listDirectories().map((directory) => ({
      name: this.#toName(directory),
      ...this.#readStatus(directory),
    }));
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

  #readStatus(directory: string): RunStatus {
    const cached = this.#finishedRuns.get(directory);
    if (cached !== undefined) return cached;
    if (!existsSync(join(directory, "results.edn"))) return readUnfinishedStatus(directory, this.#store);
    const status = readFinishedStatus(directory);
    this.#finishedRuns.set(directory, status);
    return status;
  }
}

function readFinishedStatus(directory: string): RunStatus {
  const state = readVerdict(directory);
  const page = join(directory, PAGE_FILE);
  if (existsSync(page) && !isPageOutdated(directory))
    return { state, text: readTitle(readHead(page, EXCERPT_BYTES)) ?? "" };
  // Runs of a sweep and of Maelstrom have no page to take the headline from.
  return { state, text: state === "valid" ? "" : "See its report." };
}

function readVerdict(directory: string): RunSummary["state"] {
  const tail = readTail(join(directory, "results.edn"), VERDICT_BYTES);
  const valid = /:valid\? :?(\w+)\}\s*$/.exec(tail)?.[1];
  if (valid === "true") return "valid";
  return valid === "false" ? "invalid" : "unknown";
}

/** A run without results is still in progress, or was killed. */
function readUnfinishedStatus(directory: string, store: string): RunStatus {
  const history = join(directory, "history.edn");
  const isRunning =
    findCurrentRun(store) === realpathSync(directory) &&
    existsSync(history) &&
    Date.now() - statSync(history).mtimeMs <= MAX_SILENCE_MS;
  if (!isRunning) return { state: "unknown", text: "It has not finished." };
  const elapsedNs = [...readTail(history, EXCERPT_BYTES).matchAll(/:time (\d+)/g)].at(-1)?.[1];
  return {
    state: "running",
    text: elapsedNs === undefined ? "" : `${(Number(elapsedNs) / 1e9).toFixed(0)} s`,
  };
}

/** A run's name is `<workload>/<timestamp>`. */
function getTimestamp({ name }: RunSummary): string {
  return name.slice(name.lastIndexOf("/") + 1);
}

/** Reads the last bytes of a file, as UTF-8. */
function readTail(path: string, maxBytes: number): string {
  return readBytes(path, maxBytes, Math.max(statSync(path).size - maxBytes, 0)).toString();
}
