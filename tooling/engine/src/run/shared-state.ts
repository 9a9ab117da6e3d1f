/**
 * Detects servers that share state through variables.
 *
 * In virtual time, servers run in one thread. They share `globalThis` and installed packages, and under
 * `simulate` every variable outside `server`. A solution that relies on this passes in virtual time and fails
 * everywhere else. We look for a read that returns another node's writes before the reading node has received
 * any message from a node or a service.
 */
import { isClient, isExactRecord, type SendEvent, type TraceEvent } from "@gossip-glomers/history";

/** A value that a client broadcast, added to a set or added to a counter. */
interface ClientWrite {
  readonly node: string;
  readonly value: number;
}

/** Returns the message for the user, or null if the trace shows no shared state. */
export function detectSharedState(events: readonly TraceEvent[], nodes: readonly string[]): string | null {
  // The sent messages, indexed by id. A long partition can make us store 200,000 of them, and an array keeps
  // that cheap.
  const messages: (SendEvent | undefined)[] = [];
  /** The nodes that have so far received messages from clients only. */
  const isolated = new Set(nodes);
  const writes: ClientWrite[] = [];
  for (const event of events) {
    if (isolated.size === 0) return null;
    if (event.kind === "recv") {
      const message = messages[event.id];
      if (message === undefined || !isExactRecord(message.body)) continue;
      const { src, dest, body } = message;
      const value = body.message ?? body.element ?? body.delta;
      if (!isClient(src)) isolated.delete(dest);
      else if (typeof value === "number") writes.push({ node: dest, value });
    } else if (event.kind === "send") {
      messages[event.id] = event;
      if (isolated.has(event.src) && returnsRemoteWrites(event, writes)) {
        return (
          `${event.src} returned data that clients had sent to other nodes, but no node had sent it a message yet. ` +
          "Keep all state inside `server`: the nodes share everything outside it, but only in virtual time."
        );
      }
    }
  }
  return null;
}

/** Whether the message is a `read_ok` that includes writes sent only to other nodes. */
function returnsRemoteWrites({ src, body }: SendEvent, writes: readonly ClientWrite[]): boolean {
  if (!isExactRecord(body) || body.type !== "read_ok") return false;
  const localWrites = writes.filter(({ node }) => node === src);
  const returned = body.messages ?? body.value;
  if (Array.isArray(returned)) {
    // Ignore reads with invented values, which shared state cannot explain. The checker reports those.
    const sentValues = new Set(writes.map(({ value }) => value));
    if (!returned.every((value) => sentValues.has(value))) return false;
    const localValues = new Set(localWrites.map(({ value }) => value));
    return writes.some(({ value }) => returned.includes(value) && !localValues.has(value));
  }
  const total = sumValues(writes);
  return returned === total && sumValues(localWrites) !== total;
}

function sumValues(writes: readonly ClientWrite[]): number {
  return writes.reduce((total, { value }) => total + value, 0);
}
