/**
 * Challenge 3 with five optional bugs. Without one, each value is resent to each neighbour until it is
 * acknowledged. Every bug leads to a value that some node never receives.
 *
 *     bug               mistake                                          needs
 *     tells-once        never resends                                    a lost message
 *     compares-counts   resends only if the sets differ in size          equally many losses on both sides
 *     gives-up          stops after three attempts                       a long partition
 *     takes-any-ack     takes an acknowledgement for all queued values   a new value during a round trip
 *     drops-zero        ignores a falsy value from another node          the value 0
 */
import { broadcast, message } from "@gossip-glomers/protocol";
import { variants } from "./bugs.mjs";

const gossip = message("tell");
const compare = message("compare");

const bugs = ["tells-once", "compares-counts", "gives-up", "takes-any-ack", "drops-zero"];

export const { options, createServer, server } = variants(bugs, (node, hasBug) => {
  const seen = new Set();
  let neighbours = [];
  /** The unacknowledged values of each neighbour. */
  const unacked = new Map();

  /** @param from - the node that sent the value, or null for a client */
  const spread = async (value, from) => {
    if (seen.has(value)) return;
    if (hasBug("drops-zero") && !value && from !== null) return;
    seen.add(value);
    for (const neighbour of neighbours) {
      if (neighbour === from) continue;
      if (hasBug("tells-once") || hasBug("compares-counts"))
        node.send(neighbour, gossip, { values: [value] });
      else if (hasBug("takes-any-ack")) getUnacked(neighbour).add(value);
      else void sendWithRetries(neighbour, value);
    }
  };
  const sendWithRetries = async (neighbour, value) => {
    const maxAttempts = hasBug("gives-up") ? 3 : Number.POSITIVE_INFINITY;
    for (let attempt = 0; attempt < maxAttempts; attempt += 1) {
      const isAcked = await node.rpc(neighbour, gossip, { values: [value] }).then(
        () => true,
        () => false,
      );
      if (isAcked) return;
    }
  };
  const getUnacked = (neighbour) => {
    if (!unacked.has(neighbour)) unacked.set(neighbour, new Set());
    return unacked.get(neighbour);
  };

  node.serve(broadcast, {
    topology: ({ topology }) => {
      neighbours = topology[node.id];
    },
    broadcast: ({ message: value }) => void spread(value, null),
    read: () => ({ messages: [...seen] }),
  });
  node.on(gossip, ({ values }, { src }) => {
    for (const value of values) void spread(value, src);
    return {};
  });
  // Bug (compares-counts): two sets of the same size need not be equal.
  node.on(compare, ({ count }, { src }) => {
    if (count !== seen.size) node.send(src, gossip, { values: [...seen] });
  });
  node.onInit(() => {
    if (hasBug("compares-counts")) {
      node.every(500, () => {
        for (const neighbour of neighbours) node.send(neighbour, compare, { count: seen.size });
      });
    }
    if (!hasBug("takes-any-ack")) return;
    node.every(100, () => {
      for (const [neighbour, values] of unacked) {
        if (values.size === 0) continue;
        // Bug (takes-any-ack): this also clears the values that were added while the request was in flight.
        void node.rpc(neighbour, gossip, { values: [...values] }).then(
          () => values.clear(),
          () => {},
        );
      }
    });
  });
});
