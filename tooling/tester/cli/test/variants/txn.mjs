/**
 * Challenge 6 with five optional bugs. The first node executes all transactions serially.
 *
 *     bug              mistake                                   needs                  result
 *     interleaves      waits before each read and write          overlapping requests   no isolation
 *     aborts-halfway   aborts without undoing its first write    ten transactions       an aborted read
 *     reads-a-copy     serves read-only transactions locally     a late or lost copy    a stale read
 *     sends-again      retries a transaction under a new id      a lost reply           writes applied twice
 *     takes-over       the second node leads without a quorum    a partition            two leaders
 */
import { forwardError, message, RpcError, txnRwRegister } from "@gossip-glomers/protocol";
import { variants } from "./bugs.mjs";

const execute = message("execute");
const copy = message("copy");
const heartbeat = message("alive");

const bugs = ["interleaves", "aborts-halfway", "reads-a-copy", "sends-again", "takes-over"];

export const { options, createServer, server } = variants(bugs, (node, hasBug) => {
  const registers = new Map();
  let count = 0;
  let lastHeartbeatAt = 0;

  const run = async ({ txn }) => {
    count += 1;
    const done = [];
    for (const [f, key, value] of txn) {
      if (hasBug("interleaves")) await new Promise((resolve) => node.after(3, resolve));
      if (hasBug("aborts-halfway") && count % 10 === 0 && done.length === 1)
        throw RpcError.abort("no room left");
      if (f === "w") registers.set(key, value);
      done.push([f, key, f === "w" ? value : (registers.get(key) ?? null)]);
    }
    if (hasBug("reads-a-copy") || hasBug("takes-over")) {
      for (const peer of node.peers) node.send(peer, copy, { registers: [...registers] });
    }
    return { txn: done };
  };

  // A forwarded request has a random id, so that the leader recognises a copy that the network made.
  const replies = new Map();
  node.on(execute, (request) => {
    if (!replies.has(request.id)) replies.set(request.id, run(request));
    return replies.get(request.id);
  });
  node.on(copy, ({ registers: entries }) => {
    for (const [key, value] of entries) registers.set(key, value);
    return {};
  });
  // Bug (takes-over): the second node takes over when heartbeats stop, although the first may be alive.
  node.on(heartbeat, () => {
    lastHeartbeatAt = node.runtime.now();
  });
  node.onInit(() => {
    lastHeartbeatAt = node.runtime.now();
    if (hasBug("takes-over") && node.id === node.nodeIds[0]) {
      node.every(200, () => {
        for (const peer of node.peers) node.send(peer, heartbeat, {});
      });
    }
  });
  const hasTakenOver = () =>
    hasBug("takes-over") && node.id === node.nodeIds[1] && node.runtime.now() - lastHeartbeatAt > 1_000;

  node.serve(txnRwRegister, {
    txn: async (request) => {
      const [leader] = node.nodeIds;
      const onlyReads = request.txn.every(([f]) => f === "r");
      if (node.id === leader || hasTakenOver() || (hasBug("reads-a-copy") && onlyReads)) return run(request);
      for (let attempt = 0; ; attempt += 1) {
        try {
          return await node
            .rpc(leader, execute, { ...request, id: node.runtime.random() })
            .catch(forwardError);
        } catch (error) {
          // Bug (sends-again): the transaction may already have run, and the retry has a new id.
          if (!hasBug("sends-again") || attempt === 3) throw error;
        }
      }
    },
  });
});
