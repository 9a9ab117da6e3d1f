/** The example Raft as a server for `simulate`. It needs no disk, as long as no node restarts. */
import type { Server } from "@gossip-glomers/workbench/simulate";
import { serveKafka } from "../../../../packages/protocol/examples/raft/kafka.ts";
import { Replica } from "../../../../packages/protocol/examples/raft/replica.ts";
import { serveTxn } from "../../../../packages/protocol/examples/raft/txn.ts";

export const raftServer: Server = (node) => {
  const replica = new Replica(node, { recovered: [], save() {} });
  serveKafka(node, replica);
  serveTxn(node, replica);
};
