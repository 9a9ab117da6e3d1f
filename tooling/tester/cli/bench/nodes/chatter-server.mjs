/** The same as `chatter.go`, as a module that exports `server`. */
import { echo } from "@gossip-glomers/protocol";

export const options = {
  rounds: { type: "number", default: 1, description: "how often a map is written and read" },
  size: { type: "number", default: 1, description: "the number of its keys" },
};

const write = { type: "write", replyType: "write_ok", checkRequest: null, checkReply: null };
const read = { type: "read", replyType: "read_ok", checkRequest: null, checkReply: null };

export const createServer = (values) => (node) => {
  const logs = Object.fromEntries(Array.from({ length: values.size }, (_, key) => [`k${key}`, [1, 2, 3, 4]]));
  node.serve(echo, {
    async echo(request) {
      for (let round = 0; round < values.rounds; round++) {
        await node.rpc("lin-kv", write, { key: "logs", value: logs });
        await node.rpc("lin-kv", read, { key: "logs" });
      }
      return { echo: request.echo };
    },
  });
};

export const server = createServer({ rounds: 1, size: 1 });
