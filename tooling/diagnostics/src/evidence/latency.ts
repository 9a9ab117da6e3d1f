/** Measures the network's latency, which explanations add to the time that they allow for replication. */
import { perRun, type Run } from "@gossip-glomers/checkers";
import type { Nanoseconds } from "@gossip-glomers/history";

/** The longest time that any delivered message was in flight. */
export function findMaxLatency(run: Run): Nanoseconds {
  return measureLatency(run).max;
}

const measureLatency = perRun(({ messages, deliveries }) => {
  let max = 0;
  for (const { id, at: sentAt } of messages.values()) {
    const deliveredAt = deliveries.get(id);
    if (deliveredAt !== undefined) max = Math.max(max, deliveredAt - sentAt);
  }
  return { max };
});
