/** Finds this process's memory limits and where they come from. */

import { existsSync, readFileSync } from "node:fs";
import { totalmem } from "node:os";
import { getHeapStatistics } from "node:v8";
import { formatBytes } from "../store/size.ts";

export interface MemoryLimit {
  readonly source: "heap" | "machine" | "cgroup" | "ulimit -d" | "ulimit -v";
  readonly bytes: number;
  /** How much of the limit Node uses at startup. It reserves far more address space than it touches. */
  readonly reservedBytes: number;
}

export interface MemoryLimits {
  /** Limits JavaScript objects, but not file buffers. */
  readonly heap: MemoryLimit;
  /** The tightest limit on the whole process. */
  readonly process: MemoryLimit;
}

/**
 * Patterns that read each ulimit from Linux's `/proc/self/limits`, and its usage from `/proc/self/status`.
 * macOS does not enforce these ulimits.
 */
const ULIMITS = [
  { source: "ulimit -d", limit: /^Max data size +(\d+)/m, usage: /^VmData:\s+(\d+) kB/m },
  { source: "ulimit -v", limit: /^Max address space +(\d+)/m, usage: /^VmSize:\s+(\d+) kB/m },
] as const;

export function findMemoryLimits(): MemoryLimits {
  const candidates: MemoryLimit[] = [{ source: "machine", bytes: totalmem(), reservedBytes: 0 }];
  const cgroupBytes = process.constrainedMemory();
  if (cgroupBytes > 0) candidates.push({ source: "cgroup", bytes: cgroupBytes, reservedBytes: 0 });
  const limits = readProcessFile("limits");
  for (const { source, limit, usage } of ULIMITS) {
    const bytes = limit.exec(limits)?.[1];
    if (bytes === undefined) continue;
    const usedKibibytes = usage.exec(readProcessFile("status"))?.[1] ?? 0;
    candidates.push({ source, bytes: Number(bytes), reservedBytes: Number(usedKibibytes) * 1024 });
  }
  return {
    heap: { source: "heap", bytes: getHeapStatistics().heap_size_limit, reservedBytes: 0 },
    process: candidates.reduce(chooseTighter),
  };
}

function readProcessFile(name: string): string {
  const path = `/proc/self/${name}`;
  return existsSync(path) ? readFileSync(path, "utf8") : "";
}

export function chooseTighter(a: MemoryLimit, b: MemoryLimit): MemoryLimit {
  return countFreeBytes(b) < countFreeBytes(a) ? b : a;
}

export function countFreeBytes({ bytes, reservedBytes }: MemoryLimit): number {
  return bytes - reservedBytes;
}

/** Names a limit, and says how to raise it. */
export function describeLimit({ source, bytes }: MemoryLimit): { name: string; remedy: string } {
  const size = formatBytes(bytes);
  const doubledMebibytes = Math.ceil((2 * bytes) / 2 ** 20);
  const wordings: { readonly [Source in MemoryLimit["source"]]: readonly [name: string, remedy: string] } = {
    heap: [`Node's heap of ${size}`, `set NODE_OPTIONS=--max-old-space-size=${doubledMebibytes} or more`],
    machine: [`this machine's ${size} of memory`, "use a larger machine"],
    cgroup: [`this container's ${size} of memory`, "give it more"],
    "ulimit -d": [`the ${size} that ulimit -d allows`, "raise that limit"],
    "ulimit -v": [`the ${size} that ulimit -v allows`, "raise that limit"],
  };
  const [name, remedy] = wordings[source];
  return { name, remedy };
}
