import { readdirSync, readFileSync } from "node:fs";
import { availableParallelism } from "node:os";
import { expect, onTestFinished, vi } from "vitest";
import { SharedCore, TURNS_PER_INTERVAL, UNPINNED_TURNS } from "../src/process/shared-core.ts";

export const canPin: boolean = process.platform === "linux" && availableParallelism() > 1;

/** The options of a run with more turns than an interval has. */
export const LONG_RUN = "--node-count 3 --rate 1000 --time-limit 3";

/** Checks the cores on which this thread and the nodes may run: during both phases of an interval, and afterwards. */
export async function expectSharedCore(run: () => Promise<unknown>): Promise<void> {
  const allCores = readCores("/proc/thread-self");
  const { noteTurn } = SharedCore.prototype;
  const addNode = vi.spyOn(SharedCore.prototype, "addNode");
  const samples: string[][] = [];
  let turnCount = 0;
  vi.spyOn(SharedCore.prototype, "noteTurn").mockImplementation(function (this: SharedCore) {
    noteTurn.call(this);
    turnCount += 1;
    if (![0, UNPINNED_TURNS].includes(turnCount % TURNS_PER_INTERVAL)) return;
    const nodeThreads = addNode.mock.calls.flatMap(([{ pid }]) => listThreadFolders(pid));
    samples.push([...new Set(["/proc/thread-self", ...nodeThreads].map(readCores))]);
  });
  onTestFinished(() => void vi.restoreAllMocks());

  await run();
  const oneCore = [expect.stringMatching(/^\d+$/)];
  expect(samples.slice(0, 3)).toEqual([oneCore, [allCores], oneCore]);
  expect(readCores("/proc/thread-self")).toBe(allCores);
}

function listThreadFolders(pid: number): string[] {
  return readdirSync(`/proc/${pid}/task`).map((thread) => `/proc/${pid}/task/${thread}`);
}

/** Returns a list such as `0-3`. A thread that has just ended has the cores of this one. */
function readCores(threadFolder: string): string {
  try {
    return /^Cpus_allowed_list:\s+(.*)$/m.exec(readFileSync(`${threadFolder}/status`, "utf8"))?.[1] ?? "";
  } catch {
    return readCores("/proc/thread-self");
  }
}
