/**
 * 3d and 3e at once: a star with batches and cumulative acknowledgements, as in TCP (RFC 9293, section 3.4).
 *
 * The first node is the hub. Every other node sends its new values to the hub at once, and the hub forwards them in
 * batches. With 25 nodes and 50 values a second, the hub receives about 50 messages a second and sends 24 × 5.
 * No message needs its own reply: the next message in the other direction acknowledges everything so far.
 * A partition loses nothing, because every message repeats all the values that are still unacknowledged.
 * Left open: nobody replaces a hub that is cut off, and a restarted node has forgotten its values and counts.
 */
import { broadcast, type Json, message, type Node } from "@gossip-glomers/protocol";

// A value waits for one batch. With two hops of 100 ms, it reaches every node within 400 ms.
const BATCH_INTERVAL_MS = 200;
// An acknowledgement gets a message of its own only if we have sent the peer nothing for this long.
const ACK_DELAY_MS = 2_000;
// This exceeds the delay above plus a round trip, so a healthy link never times out.
const RESEND_TIMEOUT_MS = 3_000;

/** `values` is the sender's outbox from index `start`. `ack` counts the values that the sender has received. */
const gossip = message<{ start: number; values: readonly Json[]; ack: number }>("gossip");

/** Our end of the link to one peer. Invariant: `ackedCount <= sentCount <= outbox.length`. */
class Link {
  /** All values for the peer, in order. It only grows, so a count identifies a prefix. */
  readonly outbox: Json[] = [];
  /** We have sent this many values at least once. It decides when to send, and `ackedCount` what to send. */
  sentCount = 0;
  /** The peer has confirmed this many values of our outbox. */
  ackedCount = 0;
  /** We have this many values of the peer's outbox. */
  receivedCount = 0;
  owesAck = false;
  lastSentAt = 0;
}

export function server(node: Node): void {
  node.onInit(() => serveBroadcast(node));
}

function serveBroadcast(node: Node): void {
  // All nodes get the same list of IDs, so they agree on the hub.
  const [hub = node.id] = node.nodeIds;
  const neighbours = node.id === hub ? node.peers : [hub];
  const links = new Map(neighbours.map((peer) => [peer, new Link()]));
  // Maelstrom's values are integers, which a Set compares by value.
  const seen = new Set<Json>();

  function receive(value: Json, src: string): void {
    if (seen.has(value)) return;
    seen.add(value);
    for (const [peer, link] of links) {
      if (peer !== src) link.outbox.push(value);
    }
  }

  function flush(): void {
    const now = node.runtime.now();
    for (const [peer, link] of links) {
      if (!shouldSend(link, now)) continue;
      const start = link.ackedCount;
      node.send(peer, gossip, { start, values: link.outbox.slice(start), ack: link.receivedCount });
      link.sentCount = link.outbox.length;
      link.owesAck = false;
      link.lastSentAt = now;
    }
  }

  node.every(BATCH_INTERVAL_MS, flush);

  node.on(gossip, ({ start, values, ack }, { src }) => {
    const link = links.get(src);
    if (link === undefined) return;
    for (const value of values) receive(value, src);
    // `start` is one of our own earlier acks, so no value before it is missing. `max` guards against reordering.
    link.receivedCount = Math.max(link.receivedCount, start + values.length);
    link.ackedCount = Math.max(link.ackedCount, ack);
    // Duplicates are acknowledged too, because our last acknowledgement may have been lost.
    if (values.length > 0) link.owesAck = true;
  });

  node.serve(broadcast, {
    topology() {
      // The suggested grid is ignored: it needs up to eight hops, and a star needs two.
    },
    broadcast(request, { src }) {
      receive(request.message, src);
      // One node rarely gets two values in an interval, so batching here would add latency and save little.
      if (node.id !== hub) flush();
    },
    read() {
      return { messages: [...seen] };
    },
  });
}

function shouldSend(link: Link, now: number): boolean {
  const idleMs = now - link.lastSentAt;
  const hasNewValues = link.sentCount < link.outbox.length;
  const isAckDue = link.owesAck && idleMs >= ACK_DELAY_MS;
  const isResendDue = link.ackedCount < link.sentCount && idleMs >= RESEND_TIMEOUT_MS;
  return hasNewValues || isAckDue || isResendDue;
}
