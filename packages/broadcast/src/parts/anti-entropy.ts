/**
 * After 3e: anti-entropy with version vectors (Golding 1992).
 *
 * 3e remembers what it still has to send, so a value that a restarted node had acknowledged never comes again.
 * Now nodes compare what they have. In each round, a node sends the hub its version vector, and the hub answers
 * with its own. Both add the values that the other lacks. Nothing is acknowledged or kept for resending: after a
 * loss or a restart the vectors still differ, and the next round makes up for it.
 * Left open: a crash loses the values that no peer has yet, nobody replaces a hub that is cut off, and every
 * message has a whole vector, even without news.
 */
import { broadcast, type Json, message, type Node } from "@gossip-glomers/protocol";

const ROUND_INTERVAL_MS = 400;

/** How many values of each writer a node has. They are always that writer's first ones, without a gap. */
type VersionVector = Readonly<Record<string, number>>;

/** The values of one writer, from position `start` in its log. */
interface Delta {
  readonly writer: string;
  readonly start: number;
  readonly values: readonly Json[];
}

const gossip = message<{ version: VersionVector; deltas: readonly Delta[] }>("gossip");

export function server(node: Node): void {
  node.onInit(() => serveBroadcast(node));
}

function serveBroadcast(node: Node): void {
  // All nodes get the same list of IDs, so they agree on the hub.
  const [hub = node.id] = node.nodeIds;

  // Pick a new writer name at each start. A restarted node counts its values from 0 again, so under the old
  // name its peers would discard the new values as duplicates.
  const ownWriter = `${node.id}-${Math.floor(node.runtime.random() * 2 ** 32).toString(36)}`;
  const ownLog: Json[] = [];

  /** Each writer's values, in the order in which it accepted them. */
  const logs = new Map<string, Json[]>([[ownWriter, ownLog]]);

  /** The vector in each peer's latest message. */
  const peerVersions = new Map<string, VersionVector>();

  function computeVersion(): VersionVector {
    const version: Record<string, number> = {};
    for (const [writer, log] of logs) version[writer] = log.length;
    return version;
  }

  function computeDeltas(peerVersion: VersionVector): Delta[] {
    const deltas: Delta[] = [];
    for (const [writer, log] of logs) {
      const start = peerVersion[writer] ?? 0;
      if (start < log.length) deltas.push({ writer, start, values: log.slice(start) });
    }
    return deltas;
  }

  function merge({ writer, start, values }: Delta): void {
    const log = logs.get(writer) ?? [];
    // If we have restarted, the sender overestimates us. Our next vector corrects that.
    if (start > log.length) return;
    for (const value of values.slice(log.length - start)) log.push(value);
    logs.set(writer, log);
  }

  function sendGossip(peer: string): void {
    const deltas = computeDeltas(peerVersions.get(peer) ?? {});
    node.send(peer, gossip, { version: computeVersion(), deltas });
  }

  node.every(ROUND_INTERVAL_MS, () => {
    if (node.id !== hub) sendGossip(hub);
  });

  node.on(gossip, ({ version, deltas }, { src }) => {
    for (const delta of deltas) merge(delta);
    peerVersions.set(src, version);
    if (node.id === hub) sendGossip(src);
  });

  node.serve(broadcast, {
    topology() {
      // The suggested topology is ignored, as in 3d.
    },
    broadcast({ message }) {
      ownLog.push(message);
    },
    read() {
      // A value that clients have broadcast twice is in the logs twice.
      const values = new Set([...logs.values()].flat());
      return { messages: [...values] };
    },
  });
}
