/**
 * Measures the memory of node processes for the watchdog. Reports 0 outside Linux, because other systems have
 * no cheap way to measure it.
 */
import { readIfPresent } from "@gossip-glomers/trace/file-system";

/** Each node's memory size when it was forked, by PID. That part is shared with the fork server. */
const initialMegabytes = new Map<number, number>();

export function trackMemory(pid: number): void {
  initialMegabytes.set(pid, readProcessMegabytes(pid));
}

export function untrackMemory(pid: number): void {
  initialMegabytes.delete(pid);
}

/** Returns how much the nodes have allocated together. */
export function sumTrackedMegabytes(): number {
  let total = 0;
  for (const [pid, initial] of initialMegabytes) total += Math.max(0, readProcessMegabytes(pid) - initial);
  return total;
}

/** Returns the anonymous resident memory, or 0 if there is no such process. */
export function readProcessMegabytes(pid: number): number {
  const status = readIfPresent(`/proc/${pid}/status`);
  return Number(/^RssAnon:\s*(\d+) kB/m.exec(status)?.[1] ?? 0) / 1024;
}
