/** A server that is correct for its workload, except that it may wait for its peers before it replies to a client. */

import { CLIENT_TIMEOUT_MS } from "@gossip-glomers/engine/data";
import {
  broadcast,
  gCounter,
  type Json,
  message,
  type Node,
  type RequestContext,
  txnRwRegister,
  uniqueIds,
} from "@gossip-glomers/protocol";

export const OCCASIONS = ["at its first request", "at every request", "at each refill"] as const;
/** The schedules isolate both n0 and n1, so each is tested on both sides of a partition. */
export const PEERS = ["n0", "n1", "a majority", "all peers"] as const;
export const DURATIONS = [
  "for at most 1 s",
  "without limit",
  "without limit but drops late replies",
] as const;

export interface Wait {
  readonly occasion: (typeof OCCASIONS)[number];
  readonly peers: (typeof PEERS)[number];
  readonly duration: (typeof DURATIONS)[number];
}

type Payload = { readonly [field: string]: Json } | undefined;

/** Computes a reply after the node's wait, if one is due. */
type AfterWait = <Reply extends Payload>(
  request: RequestContext,
  computeReply: () => Reply,
) => Promise<Reply>;

const PING_TIMEOUT_MS = 500;
const BOUNDED_PING_ATTEMPTS = 2;
const GOSSIP_INTERVAL_MS = 1_000;

/** The number of requests between two refills. A node starts with a full block. */
const BLOCK_SIZE = 10;
const ID_BLOCK_SIZE = 1_000;

const ping = message("ping");

export function createWaitingServer(workload: string, wait: Wait): (node: Node) => void {
  const serve = SERVERS[workload];
  if (serve === undefined) throw new Error(`There is no waiting server for ${workload}. Add one to SERVERS.`);
  const blockSize = workload === "unique-ids" ? ID_BLOCK_SIZE : BLOCK_SIZE;

  return (node) => {
    let requestCount = 0;
    node.on(ping, () => {});
    serve(node, async (request, computeReply) => {
      const receivedAt = node.runtime.now();
      requestCount += 1;
      if (isWaitDue(wait, requestCount, blockSize)) await waitForPeers(node, wait);
      const reply = computeReply();
      const isLate = node.runtime.now() - receivedAt > CLIENT_TIMEOUT_MS;
      if (isLate && wait.duration === "without limit") sendLateReply(node, request, reply);
      return reply;
    });
  };
}

/** Our library drops a reply whose client has timed out. Most others send it, so this bypasses the library. */
function sendLateReply(node: Node, { src, msgId = 0, message }: RequestContext, reply: Payload): void {
  const body = { ...reply, type: `${message.body.type}_ok`, in_reply_to: msgId };
  node.runtime.send({ src: node.id, dest: src, body });
}

function isWaitDue({ occasion }: Wait, requestCount: number, blockSize: number): boolean {
  if (occasion === "at its first request") return requestCount === 1;
  return occasion === "at every request" || requestCount % blockSize === 0;
}

async function waitForPeers(node: Node, { peers, duration }: Wait): Promise<void> {
  const isFixedPeer = peers === "n0" || peers === "n1";
  const silent = new Set(isFixedPeer ? node.peers.filter((peer) => peer === peers) : node.peers);
  const maxSilent = peers === "a majority" ? Math.floor(node.peers.length / 2) : 0;
  const maxAttempts = duration === "for at most 1 s" ? BOUNDED_PING_ATTEMPTS : Number.POSITIVE_INFINITY;

  for (let attempt = 0; attempt < maxAttempts && silent.size > maxSilent; attempt++) {
    // An attempt ends as soon as enough peers have replied, or when its pings time out.
    await new Promise<void>((endAttempt) => {
      for (const peer of silent) {
        node.rpc(peer, ping, {}, { timeoutMs: PING_TIMEOUT_MS }).then(() => {
          silent.delete(peer);
          if (silent.size <= maxSilent) endAttempt();
        }, endAttempt);
      }
    });
  }
}

type Entry = { readonly version: number; readonly value: Json };

const gossip = message<{ readonly entries: readonly (readonly [Json, Entry])[] }>("gossip");

/** Returns a map that the nodes replicate by anti-entropy. For each key, the highest version wins. */
function createReplicatedMap(node: Node): Map<Json, Entry> {
  const map = new Map<Json, Entry>();
  node.on(gossip, ({ entries }) => {
    for (const [key, entry] of entries) {
      if (entry.version > (map.get(key)?.version ?? 0)) map.set(key, entry);
    }
  });
  node.onInit(() => {
    node.every(GOSSIP_INTERVAL_MS, () => {
      for (const peer of node.peers) node.send(peer, gossip, { entries: [...map] });
    });
  });
  return map;
}

const SERVERS: Readonly<Record<string, (node: Node, afterWait: AfterWait) => void>> = {
  "unique-ids"(node, afterWait) {
    let count = 0;
    node.serve(uniqueIds, {
      generate: (_, request) => afterWait(request, () => ({ id: `${node.id}-${count++}` })),
    });
  },

  broadcast(node, afterWait) {
    const values = createReplicatedMap(node);
    node.serve(broadcast, {
      topology: () => {},
      broadcast: ({ message }, request) =>
        afterWait(request, () => void values.set(message, { version: 1, value: null })),
      read: (_, request) => afterWait(request, () => ({ messages: [...values.keys()] })),
    });
  },

  "g-counter"(node, afterWait) {
    const shares = createReplicatedMap(node);
    let ownShare = 0;
    function add(delta: number): void {
      ownShare += delta;
      shares.set(node.id, { version: ownShare, value: ownShare });
    }
    const sumShares = () => [...shares.values()].reduce((sum, { value }) => sum + Number(value), 0);
    node.serve(gCounter, {
      add: ({ delta }, request) => afterWait(request, () => void add(delta)),
      read: (_, request) => afterWait(request, () => ({ value: sumShares() })),
    });
  },

  "txn-rw-register"(node, afterWait) {
    const registers = createReplicatedMap(node);
    /** Returns a Lamport timestamp, whose fraction breaks ties between nodes. */
    function chooseVersion(): number {
      const latest = Math.max(0, ...[...registers.values()].map(({ version }) => version));
      const rank = node.nodeIds.indexOf(node.id);
      return Math.floor(latest) + 1 + rank / node.nodeIds.length;
    }
    node.serve(txnRwRegister, {
      txn: ({ txn }, request) =>
        afterWait(request, () => {
          const version = chooseVersion();
          const steps = txn.map(([f, key, value]) => {
            if (f === "r") return [f, key, registers.get(key)?.value ?? null] as const;
            registers.set(key, { version, value });
            return [f, key, value] as const;
          });
          return { txn: steps };
        }),
    });
  },
};
