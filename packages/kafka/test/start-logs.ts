/** A cluster on which a test runs `SharedLog` directly. */
import type { ClusterOptions } from "@gossip-glomers/protocol/testing";
import { SharedLog } from "../src/shared-log.ts";
import { settle, startCluster } from "./start-cluster.ts";

export async function setUp(options: ClusterOptions = {}) {
  const nodes = await startCluster(() => {}, { latencyMs: 10, ...options });
  return {
    ...nodes,
    settle: <T>(promise: Promise<T>) => settle(nodes, promise),
    /** Starts a replica that lists its commands. A command's result is its position, from 1. */
    startLog(id: string, snapshotGapChars?: number) {
      const applied: string[] = [];
      const stateMachine = {
        apply: (command: string) => applied.push(command),
        compact: () => [...applied],
        reset: () => applied.splice(0),
      };
      return { log: new SharedLog(nodes.node(id).node, stateMachine, snapshotGapChars), applied };
    },
    listRequests: (id: string, type: string) => nodes.node(id).sent.filter(({ body }) => body.type === type),
  };
}
