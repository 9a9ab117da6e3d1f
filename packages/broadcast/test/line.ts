/** Five nodes whose suggested topology is a line, with 100 ms of latency, and a client for any cluster. */
import { broadcast, type Json, type Node } from "@gossip-glomers/protocol";
import { type Cluster, cluster, type SentMessage } from "@gossip-glomers/protocol/testing";

const TOPOLOGY = { n0: ["n1"], n1: ["n0", "n2"], n2: ["n1", "n3"], n3: ["n2", "n4"], n4: ["n3"] };

export interface Line extends Cluster {
  /** Separates these nodes from the others, in place of any earlier partition. */
  cutOff(...nodeIds: string[]): void;
  isEverywhere(value: Json): Promise<boolean>;
  listServerMessages(): SentMessage[];
}

export async function write({ node }: Cluster, nodeId: string, message: Json): Promise<void> {
  await node(nodeId).request("c1", broadcast.broadcast, { message });
}

export async function read({ node }: Cluster, nodeId: string): Promise<readonly Json[]> {
  const { messages } = await node(nodeId).request("c1", broadcast.read, {});
  return messages ?? [];
}

const isBetweenServers = ({ src, dest }: SentMessage): boolean => src in TOPOLOGY && dest in TOPOLOGY;

export async function createLine(server: (node: Node) => void): Promise<Line> {
  let cutOffIds: readonly string[] = [];

  function loses(message: SentMessage): boolean {
    if (!isBetweenServers(message)) return false;
    return cutOffIds.includes(message.src) !== cutOffIds.includes(message.dest);
  }

  const line = await cluster(server, { nodes: Object.keys(TOPOLOGY), latencyMs: 100, loses });
  for (const node of line.nodes) await node.request("c1", broadcast.topology, { topology: TOPOLOGY });
  return {
    ...line,
    cutOff(...nodeIds) {
      cutOffIds = nodeIds;
    },
    async isEverywhere(value) {
      for (const { id } of line.nodes) {
        const values = await read(line, id);
        if (!values.includes(value)) return false;
      }
      return true;
    },
    listServerMessages: () => line.world.sent.filter(isBetweenServers),
  };
}
