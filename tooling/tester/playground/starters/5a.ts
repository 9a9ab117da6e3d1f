import { type Json, type KafkaEntry, kafka, type Node } from "@gossip-glomers/protocol";

export function server(node: Node): void {
  const logs = new Map<string, Json[]>();
  const committed = new Map<string, number>();

  node.serve(kafka, {
    send({ key, msg }) {
      const log = logs.get(key) ?? [];
      logs.set(key, log);
      log.push(msg);
      return { offset: log.length };
    },

    poll({ offsets }) {
      const msgs = new Map<string, KafkaEntry[]>();
      for (const [key, from] of Object.entries(offsets)) {
        const entries = (logs.get(key) ?? []).map((msg, offset): KafkaEntry => [offset, msg]);
        msgs.set(key, entries.slice(Math.max(0, from)));
      }
      return { msgs: Object.fromEntries(msgs) };
    },

    commit_offsets({ offsets }) {
      for (const [key, offset] of Object.entries(offsets)) {
        // A slow consumer must not move the others back.
        committed.set(key, Math.max(offset, committed.get(key) ?? offset));
      }
    },

    list_committed_offsets({ keys }) {
      const known = [...committed].filter(([key]) => keys.includes(key));
      return { offsets: Object.fromEntries(known) };
    },
  });
}
