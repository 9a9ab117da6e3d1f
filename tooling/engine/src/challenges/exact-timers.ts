/** Detects a run whose latencies may be far from Maelstrom's, because it ran without `--jitter`. */
import { isClient, type Nanoseconds, NS_PER_MS, type Run, type TraceHeader } from "@gossip-glomers/history";

/**
 * Whether a node sent a message from a timer, in a run where all timers are in step. Handlers take no virtual
 * time, so a node that sends long after its latest input was woken by a timer.
 */
export function dependsOnExactTimers({ clock, options }: TraceHeader, run: Run): boolean {
  if (clock !== "virtual" || options.jitter === true) return false;
  const lastInputAt = new Map<string, Nanoseconds>();
  for (const event of run.events) {
    if (event.kind === "recv") {
      const receiver = run.messages.get(event.id)?.dest;
      if (receiver !== undefined) lastInputAt.set(receiver, event.at);
    } else if (event.kind === "send" && !isClient(event.src)) {
      if (event.at - (lastInputAt.get(event.src) ?? 0) > NS_PER_MS) return true;
    }
  }
  return false;
}
