/** Counts a run's messages by link for the network diagram, and by time for the timeline. */
import { isService, type Nanoseconds, type Run } from "@gossip-glomers/trace";
import { getLinkKey } from "../workspace/partition.ts";

export interface Traffic {
  /** Includes the links between nodes and services. */
  readonly countByLink: ReadonlyMap<string, number>;
  /** The links that dropped at least one message. */
  readonly lossyLinks: ReadonlySet<string>;
  readonly histogram: Histogram;
}

/** Counts for equal intervals of the run. */
export interface Histogram {
  /** If the nodes sent each other nothing, `sent` counts the clients' requests instead. */
  readonly source: "nodes" | "clients";
  readonly sent: readonly number[];
  readonly lost: readonly number[];
}

const BUCKET_COUNT = 100;

export function measureTraffic(run: Run, nodes: readonly string[], durationSeconds: number): Traffic {
  const addToBucket = (buckets: number[], at: Nanoseconds): void => {
    const index = Math.floor((at / 1e9 / durationSeconds) * BUCKET_COUNT);
    if (index >= 0 && index < BUCKET_COUNT) buckets[index] = (buckets[index] ?? 0) + 1;
  };
  const isServer = (name: string): boolean => nodes.includes(name) || isService(name);

  const sent = new Array<number>(BUCKET_COUNT).fill(0);
  const lost = new Array<number>(BUCKET_COUNT).fill(0);
  const countByLink = new Map<string, number>();
  const lossyLinks = new Set<string>();
  for (const { id, src, dest, at } of run.messages.values()) {
    if (!isServer(src) || !isServer(dest)) continue;
    const link = getLinkKey(src, dest);
    countByLink.set(link, (countByLink.get(link) ?? 0) + 1);
    addToBucket(sent, at);
    if (run.drops.has(id)) {
      addToBucket(lost, at);
      lossyLinks.add(link);
    }
  }

  const source = countByLink.size > 0 ? "nodes" : "clients";
  if (source === "clients") {
    for (const { type, time = 0 } of run.history) {
      if (type === "invoke") addToBucket(sent, time);
    }
  }
  return { countByLink, lossyLinks, histogram: { source, sent, lost } };
}
