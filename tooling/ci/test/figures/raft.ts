/** The example Raft as a server for `simulate`. It needs no disk, as long as no node restarts. */

import type { Server } from "@gossip-glomers/cli/simulate";
import { serveKafka } from "@gossip-glomers/protocol/examples/raft/kafka";
import { Replica } from "@gossip-glomers/protocol/examples/raft/replica";
import { serveTxn } from "@gossip-glomers/protocol/examples/raft/txn";

export const raftServer: Server = (node) => {
  const replica = new Replica(node, { recovered: [], save() {} });
  serveKafka(node, replica);
  serveTxn(node, replica);
};
