/** Broadcast nodes for cluster.ts. Each design is correct unless it is given a bug. */
import type { Datum } from "@gossip-glomers/trace";
import type { Network, TestNode } from "./cluster.ts";

type FullStateBug = "replaces-its-set" | "stores-the-list-as-a-value" | "ignores-peers" | "drops-zero";

/** Sends its whole set to every peer on each timer. */
export function fullStateNode(bug?: FullStateBug): (network: Network) => TestNode {
  return ({ peers, send }) => {
    let set = new Set<Datum>();
    const addAll = (values: Iterable<number>) => {
      for (const value of values) set.add(value);
    };
    const merge = (values: readonly number[]) => {
      if (bug === "replaces-its-set") set = new Set(values);
      else if (bug === "stores-the-list-as-a-value") set.add(values);
      else if (bug === "drops-zero") addAll(values.filter(Boolean));
      else if (bug !== "ignores-peers") addAll(values);
    };
    return {
      add: (value) => set.add(value),
      read: () => [...set],
      receive(_, message) {
        if (message.type === "gossip") merge(message.values);
      },
      onTimer() {
        const values = [...set].filter((value) => typeof value === "number");
        for (const peer of peers) send(peer, { type: "gossip", values });
      },
    };
  };
}

type QueueingBug = "never-resends" | "gives-up-after-three" | "ack-clears-the-queue" | "skips-the-first";

/** One peer's unacknowledged values, each with the number of times that it was sent. */
type Queue = Map<number, number>;

/** Sends its own clients' values to every peer on each timer, until that peer acknowledges them. */
export function queueingNode(bug?: QueueingBug): (network: Network) => TestNode {
  const maxAttempts =
    { "never-resends": 1, "gives-up-after-three": 3 }[String(bug)] ?? Number.POSITIVE_INFINITY;
  return ({ peers, send }) => {
    const set = new Set<number>();
    const queues = new Map(peers.map((peer): [string, Queue] => [peer, new Map()]));
    // A round trip is shorter than the timer's period, so an acknowledgement is always for the latest batch.
    const unackedBatches = new Map<string, readonly number[]>();

    const flush = (peer: string, queue: Queue) => {
      const batch = [...queue.keys()].filter((value) => (queue.get(value) ?? 0) < maxAttempts);
      if (batch.length === 0) return;
      for (const value of batch) queue.set(value, (queue.get(value) ?? 0) + 1);
      unackedBatches.set(peer, batch);
      send(peer, { type: "gossip", values: bug === "skips-the-first" ? batch.slice(1) : batch });
    };
    const acknowledge = (peer: string) => {
      const queue = queues.get(peer);
      if (bug === "ack-clears-the-queue") queue?.clear();
      for (const value of unackedBatches.get(peer) ?? []) queue?.delete(value);
      unackedBatches.delete(peer);
    };

    return {
      add(value) {
        set.add(value);
        for (const queue of queues.values()) queue.set(value, 0);
      },
      read: () => [...set],
      receive(src, message) {
        if (message.type === "ack") return acknowledge(src);
        for (const value of message.values) set.add(value);
        send(src, { type: "ack" });
      },
      onTimer() {
        for (const [peer, queue] of queues) flush(peer, queue);
      },
    };
  };
}
