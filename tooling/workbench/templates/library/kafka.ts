/** A node for Maelstrom's workload kafka. */
import { type Json, type KafkaEntry, kafka, type Node } from "@gossip-glomers/protocol";

/** Sets up one node. Keep its state in here: in a test that calls `simulate`, the nodes share this module. */
export function server(node: Node): void {
  /** The offset of a message is its index. */
  const logs = new Map<string, Json[]>();
  const committed = new Map<string, number>();

  node.serve(kafka, {
    send({ key, msg }) {
      const log = logs.get(key) ?? [];
      logs.set(key, log);
      return { offset: log.push(msg) - 1 };
    },
    poll({ offsets }) {
      const msgs: Record<string, KafkaEntry[]> = {};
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
