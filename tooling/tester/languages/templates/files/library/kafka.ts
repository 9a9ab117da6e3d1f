/** A node for Maelstrom's workload kafka. */
import { kafka, type Node, narrowValues } from "@gossip-glomers/protocol";

// Maelstrom sends only numbers, so narrow the type from JSON to number. Any other msg gets an error reply.
const workload = narrowValues(kafka, (msg) => typeof msg === "number");

/** Sets up one node. Keep its state in this function, so that a unit test can run several nodes in one process. */
export function server(node: Node): void {
  /** The offset of a message is its index. */
  const logs = new Map<string, number[]>();
  const committed = new Map<string, number>();

  node.serve(workload, {
    send({ key, msg }) {
      const log = logs.get(key) ?? [];
      logs.set(key, log);
      return { offset: log.push(msg) - 1 };
    },
    poll({ offsets }) {
      const msgs: Record<string, [offset: number, msg: number][]> = {};
      for (const [key, first] of Object.entries(offsets)) {
        const log = logs.get(key);
        if (log) msgs[key] = log.slice(first).map((msg, index) => [first + index, msg]);
      }
      return { msgs };
    },
    commit_offsets({ offsets }) {
      for (const [key, offset] of Object.entries(offsets)) committed.set(key, offset);
    },
    list_committed_offsets({ keys }) {
      const known = [...committed].filter(([key]) => keys.includes(key));
      return { offsets: Object.fromEntries(known) };
    },
  });
}
