/** Faulty echo nodes, whose bugs are in how they reply. To add one, see `index.mjs`. */
import { echo, message, RpcError } from "@gossip-glomers/protocol";
import { LONG_TIMEOUT_MS, sleep } from "./helpers.mjs";

const PING = message("ask");
const ECHO_OK = message("echo_ok");

const UNDEFINED_ERROR_CODE = 40;
/** Clients wait for 5 seconds. */
const BEYOND_CLIENT_TIMEOUT_MS = 5500;

/** A handler that returns this promise sends no reply. */
function neverReply() {
  return new Promise(() => {});
}

/** Leaves the reply to `sendReply(text, client, msgId)`, as in a node that uses no library. */
function serveWithManualReplies(node, sendReply) {
  node.serve(echo, {
    echo: (body, { src, msgId }) => {
      sendReply(body.echo, src, msgId);
      return neverReply();
    },
  });
}

export const echoBugs = {
  "shares one variable between concurrent requests": (node) => {
    let text = "";
    node.serve(echo, {
      echo: async (body) => {
        text = body.echo;
        await sleep(node, 30);
        return { echo: text };
      },
    });
  },

  "caches replies by msg_id without the client": (node) => {
    const textByMsgId = new Map();
    node.serve(echo, {
      echo: (body, { msgId }) => {
        if (!textByMsgId.has(msgId)) textByMsgId.set(msgId, body.echo);
        return { echo: textByMsgId.get(msgId) };
      },
    });
  },

  "echoes in upper case": (node) => {
    node.serve(echo, { echo: (body) => ({ echo: String(body.echo).toUpperCase() }) });
  },

  "drops duplicates by msg_id without the client": (node) => {
    const seenMsgIds = new Set();
    node.serve(echo, {
      echo: (body, { msgId }) => {
        if (seenMsgIds.has(msgId)) return neverReply();
        seenMsgIds.add(msgId);
        return { echo: body.echo };
      },
    });
  },

  "stops replying after ten requests": (node) => {
    let requestCount = 0;
    node.serve(echo, {
      echo: (body) => {
        requestCount += 1;
        return requestCount > 10 ? neverReply() : { echo: body.echo };
      },
    });
  },

  "sends in_reply_to as a string": (node) => {
    serveWithManualReplies(node, (text, client, msgId) => {
      node.send(client, ECHO_OK, { echo: text, in_reply_to: String(msgId) });
    });
  },

  "puts its own counter in in_reply_to": (node) => {
    let replyCount = 0;
    serveWithManualReplies(node, (text, client) => {
      replyCount += 1;
      node.send(client, ECHO_OK, { echo: text, in_reply_to: replyCount });
    });
  },

  "sends each reply to the latest client": (node) => {
    let latestClient = "";
    serveWithManualReplies(node, (text, client, msgId) => {
      latestClient = client;
      node.after(60, () => node.send(latestClient, ECHO_OK, { echo: text, in_reply_to: msgId }));
    });
  },

  "fails every fourth request with an undefined error code": (node) => {
    let requestCount = 0;
    node.serve(echo, {
      echo: (body) => {
        requestCount += 1;
        if (requestCount % 4 === 0) throw new RpcError(UNDEFINED_ERROR_CODE, "busy");
        return { echo: body.echo };
      },
    });
  },

  "adds an extra field to its replies": (node) => {
    node.serve(echo, { echo: (body) => ({ echo: body.echo, by: node.id }) });
  },

  "replies too late to every ninth request": (node) => {
    let requestCount = 0;
    node.serve(echo, {
      echo: async (body) => {
        requestCount += 1;
        if (requestCount % 9 === 0) await sleep(node, BEYOND_CLIENT_TIMEOUT_MS);
        return { echo: body.echo };
      },
    });
  },

  "waits for a peer before it replies": (node) => {
    node.on(PING, () => ({}));
    node.serve(echo, {
      echo: async (body) => {
        const peer = node.peers[0];
        if (peer !== undefined) await node.rpc(peer, PING, {}, { timeoutMs: LONG_TIMEOUT_MS });
        return { echo: body.echo };
      },
    });
  },
};
