/**
 * Ends a command with a message before it runs out of memory. Otherwise V8 would abort with a native stack
 * trace, or the kernel would kill the process, and neither cleans up after the nodes.
 *
 * We cannot refuse a run in advance, because its options do not predict its size. `--rate 1000000` is harmless
 * if the nodes are slow, and a low rate is not if they send large messages.
 */
import { getHeapSpaceStatistics } from "node:v8";
import {
  chooseTighter,
  countFreeBytes,
  describeLimit,
  findMemoryLimits,
  type MemoryLimit,
  type MemoryLimits,
} from "./limits.ts";

/**
 * We stop at this share of a limit, because V8 may abort once its old generation is so full that collecting
 * garbage takes all the time.
 */
const MAX_SHARE = 0.8;

/** The watchdog thread starts once the process uses this share of its free memory. Most commands never do. */
const WATCHED_SHARE = 0.1;

const POLL_INTERVAL_MS = 250;

let startWatchdog: (() => Promise<void>) | null = null;
let poll: NodeJS.Timeout | undefined;

/** @param exit - prints the message, and ends the process */
export function guardMemory(exit: (message: string) => void): void {
  const limits = findMemoryLimits();
  const freeBytes = countFreeBytes(chooseTighter(limits.heap, limits.process));
  startWatchdog = async () => {
    stopGuardingMemory();
    const { watchMemory } = await import("../watchdog/watchdog.ts");
    watchMemory(freeBytes / 2, () => explainExhaustion(limits), exit);
  };
  poll = setInterval(() => {
    if (process.memoryUsage.rss() > WATCHED_SHARE * freeBytes) void expectLargeInput();
  }, POLL_INTERVAL_MS).unref();
}

/** Call this before work that may need much memory and blocks the event loop, where polling cannot see it. */
export async function expectLargeInput(): Promise<void> {
  await startWatchdog?.();
}

/**
 * Turns the guard off. `check` does this, because it reports each history that is too large and continues
 * with the others.
 */
export function stopGuardingMemory(): void {
  clearInterval(poll);
  startWatchdog = null;
}

/** Returns null while there is enough memory. */
function explainExhaustion(limits: MemoryLimits): string | null {
  const exhausted = findExhaustedLimit(limits);
  if (exhausted === null) return null;
  const { name, remedy } = describeLimit(exhausted);
  return `glomers: stopped, because the run has nearly used up ${name}. Lower --rate or --time-limit, or ${remedy}.`;
}

function findExhaustedLimit(limits: MemoryLimits): MemoryLimit | null {
  if (process.memoryUsage.rss() > MAX_SHARE * countFreeBytes(limits.process)) return limits.process;
  let oldBytes = 0;
  let maxOldBytes = limits.heap.bytes;
  for (const { space_name: name, space_size: size, space_used_size: used } of getHeapSpaceStatistics()) {
    // The heap's limit includes three semi-spaces for young objects, and the new space consists of two.
    if (name === "new_space") maxOldBytes -= 1.5 * size;
    else oldBytes += used;
  }
  return oldBytes > MAX_SHARE * maxOldBytes ? limits.heap : null;
}
