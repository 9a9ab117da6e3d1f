/** Decides how long a replica may lag behind the others before it gets a warning. */
import { type Nanoseconds, perRun, type Run } from "@gossip-glomers/history";

/** As long as a client waits for a reply, and several times the usual interval of retries or gossip. */
const SLOW_GOSSIP_ROUND_NS: Nanoseconds = 5e9;

/** Five round trips: enough to forward an update, store it in a service, and fetch it from there. */
const MAX_HOPS = 10;

/**
 * Estimates generously how long an update may take to reach every node while there is no fault: a slow round
 * of gossip, plus several of the run's longest network delays.
 */
export function estimateSettlingTime(run: Run): Nanoseconds {
  return SLOW_GOSSIP_ROUND_NS + MAX_HOPS * measureLatency(run).max;
}

const measureLatency = perRun(({ messages, deliveries }) => {
  let max = 0;
  for (const { id, at: sentAt } of messages.values()) {
    const deliveredAt = deliveries.get(id);
    if (deliveredAt !== undefined) max = Math.max(max, deliveredAt - sentAt);
  }
  return { max };
});
