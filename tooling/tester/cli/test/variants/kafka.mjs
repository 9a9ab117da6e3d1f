/**
 * Challenge 5 with five optional bugs. The first node keeps all logs, and the others forward to it.
 *
 *     bug                  mistake                               needs               result
 *     keeps-its-own-logs   every node acts as the leader         two nodes           an offset used twice
 *     sends-again          retries a send under a new id         a lost reply        a message stored twice
 *     skips-the-first      starts a poll from 0 at offset 1      two sends           a lost message
 *     offset-race          waits after choosing the offset       overlapping sends   an offset used twice
 *     shows-gaps           serves polls from incomplete copies   a lost copy         a skipped message
 */
import { kafka, message } from "@gossip-glomers/protocol";
import { variants } from "./bugs.mjs";

// A forwarded request has a random id, so that the leader recognises a copy that the network made.
const forward = { send: message("fwd_send"), poll: message("fwd_poll"), append: message("append") };

const bugs = ["keeps-its-own-logs", "sends-again", "skips-the-first", "offset-race", "shows-gaps"];

export const { options, createServer, server } = variants(bugs, (node, hasBug) => {
  const logs = new Map();
  const commits = new Map();
  const getLog = (key) => {
    if (!logs.has(key)) logs.set(key, []);
    return logs.get(key);
  };
  const isLeader = () => hasBug("keeps-its-own-logs") || node.id === node.nodeIds[0];

  const append = async ({ key, msg }) => {
    const log = getLog(key);
    const offset = log.length;
    if (hasBug("offset-race")) await new Promise((resolve) => node.after(3, resolve));
    log[offset] = [offset, msg];
    if (hasBug("shows-gaps"))
      for (const peer of node.peers) node.send(peer, forward.append, { key, offset, msg });
    return { offset };
  };
  const read = ({ offsets }) => {
    const msgs = {};
    for (const [key, from] of Object.entries(offsets)) {
      const start = hasBug("skips-the-first") && from === 0 ? 1 : from;
      // A log has holes where a copy was lost.
      const entries = getLog(key).slice(start).filter(Boolean);
      if (entries.length > 0) msgs[key] = entries;
    }
    return { msgs };
  };
  const replies = new Map();
  const deduplicate = (handle) => (request) => {
    if (!replies.has(request.id)) replies.set(request.id, handle(request));
    return replies.get(request.id);
  };
  const callLeader = async (definition, request) => {
    for (let attempt = 0; ; attempt += 1) {
      try {
        return await node.rpc(node.nodeIds[0], definition, { ...request, id: node.runtime.random() });
      } catch (error) {
        // Bug (sends-again): the message may already be in the log, and the retry has a new id.
        if (!hasBug("sends-again") || attempt === 3) throw error;
      }
    }
  };

  node.on(forward.send, deduplicate(append));
  node.on(forward.poll, deduplicate(read));
  node.on(forward.append, ({ key, offset, msg }) => {
    getLog(key)[offset] = [offset, msg];
    return {};
  });
  node.serve(kafka, {
    send: (request) => (isLeader() ? append(request) : callLeader(forward.send, request)),
    poll: (request) =>
      isLeader() || hasBug("shows-gaps") ? read(request) : callLeader(forward.poll, request),
    commit_offsets: ({ offsets }) => {
      for (const [key, offset] of Object.entries(offsets)) commits.set(key, offset);
    },
    list_committed_offsets: ({ keys }) => ({
      offsets: Object.fromEntries(
        keys.filter((key) => commits.has(key)).map((key) => [key, commits.get(key)]),
      ),
    }),
  });
});
