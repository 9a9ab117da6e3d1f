import { readdirSync, readFileSync } from "node:fs";
import { availableParallelism } from "node:os";
import { expect, onTestFinished, vi } from "vitest";
import { type SharedCore, TURNS_PER_INTERVAL, UNPINNED_TURNS } from "../src/process/shared-core.ts";

export const canPin: boolean = process.platform === "linux" && availableParallelism() > 1;

/** Options for a run that takes more than `TURNS_PER_INTERVAL` turns. */
export const LONG_RUN = "--node-count 3 --rate 1000 --time-limit 3";

type Methods = Pick<SharedCore, "addNode" | "noteTurn">;

/**
 * Checks the CPU affinity of this thread and the nodes while pinned, while unpinned, and after the run.
 *
 * @param prototype - that of the `SharedCore` which the language uses. This file imports another copy.
 */
export async function expectSharedCore(prototype: Methods, run: () => Promise<unknown>): Promise<void> {
  const allCores = readCores("/proc/thread-self");
  const { noteTurn } = prototype;
  const addNode = vi.spyOn(prototype, "addNode");
  const samples: string[][] = [];
  let turnCount = 0;
  vi.spyOn(prototype, "noteTurn").mockImplementation(function (this: Methods) {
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

/**
 * Returns a thread's allowed cores, such as `0-3`. If the thread has just exited, returns the current
 * thread's cores.
 */
function readCores(threadFolder: string): string {
  try {
    return /^Cpus_allowed_list:\s+(.*)$/m.exec(readFileSync(`${threadFolder}/status`, "utf8"))?.[1] ?? "";
  } catch {
    return readCores("/proc/thread-self");
  }
}
