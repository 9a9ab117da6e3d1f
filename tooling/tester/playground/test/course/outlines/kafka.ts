import { isRpcError, type Json, type KafkaEntry, kafka, kv, type Node } from "@gossip-glomers/protocol";

type Offsets = Readonly<Record<string, number>>;

function listEntries(log: readonly Json[], from: number): readonly KafkaEntry[] {
  return log.map((msg, index): KafkaEntry => [index, msg]).slice(from);
}

function createMemoryHandlers() {
  // Keep two maps: from a key to its list of messages, and from a key to its committed offset.
  const logs = new Map<string, Json[]>();
  const committed = new Map<string, number>();
  return {
    // On `send`, append `msg` to the key’s list, and reply with its index, which is the new length minus 1.
    send({ key, msg }: { key: string; msg: Json }) {
      const log = logs.getOrInsert(key, []);
      log.push(msg);
      return { offset: log.length - 1 };
    },
    // On `poll`, reply for each key with the `[index, message]` pairs from the given offset on.
    poll({ offsets }: { offsets: Offsets }) {
      const msgs: Record<string, readonly KafkaEntry[]> = {};
      for (const [key, from] of Object.entries(offsets)) msgs[key] = listEntries(logs.get(key) ?? [], from);
      return { msgs };
    },
    // On `commit_offsets`, store each offset, unless the stored one is higher. On `list_committed_offsets`,
    // reply with the stored offsets of the given keys.
    commit_offsets({ offsets }: { offsets: Offsets }) {
      for (const [key, offset] of Object.entries(offsets))
        committed.set(key, Math.max(offset, committed.get(key) ?? offset));
      return {};
    },
    list_committed_offsets({ keys }: { keys: readonly string[] }) {
      return { offsets: Object.fromEntries([...committed].filter(([key]) => keys.includes(key))) };
    },
  };
}

export function server5a(node: Node): void {
  node.serve(kafka, createMemoryHandlers());
}

export function server5b(node: Node): void {
  /** Returns null if the key does not exist. */
  async function read(key: string): Promise<Json> {
    try {
      const { value } = await node.rpc("lin-kv", kv.read, { key });
      return value;
    } catch (error) {
      if (isRpcError(error) && error.code === 20) return null;
      throw error;
    }
  }

  async function trySwap(key: string, from: Json, to: Json): Promise<boolean> {
    try {
      await node.rpc("lin-kv", kv.cas, { key, from, to, create_if_not_exists: true });
      return true;
    } catch (error) {
      if (isRpcError(error) && error.code === 22) return false;
      throw error;
    }
  }

  // Keep each log as a list in `lin-kv`, under `log/<key>`. If a read returns error 20 (key does not exist),
  // the log is empty.
  async function readLog(key: string): Promise<readonly Json[]> {
    const log = await read(`log/${key}`);
    return Array.isArray(log) ? log : [];
  }

  // On `send`, read the list. Then send a `cas` from that list to the list with `msg` appended, with
  // `create_if_not_exists`. If that returns error 22 (precondition failed), read again and retry. The offset is
  // the length of the list that you read.
  async function append(key: string, msg: Json): Promise<number> {
    const log = await readLog(key);
    return (await trySwap(`log/${key}`, log, [...log, msg])) ? log.length : append(key, msg);
  }

  // Keep each committed offset in the store too, under `committed/<key>`. Update it with a `cas` in the same
  // way, unless the stored offset is higher.
  async function commit(key: string, offset: number): Promise<void> {
    const stored = await read(`committed/${key}`);
    if (typeof stored === "number" && stored > offset) return;
    if (!(await trySwap(`committed/${key}`, stored, offset))) await commit(key, offset);
  }

  node.serve(kafka, {
    send: async ({ key, msg }) => ({ offset: await append(key, msg) }),
    // On `poll`, read each key’s list from the store, and reply as in 5a.
    async poll({ offsets }) {
      const msgs: Record<string, readonly KafkaEntry[]> = {};
      for (const [key, from] of Object.entries(offsets)) msgs[key] = listEntries(await readLog(key), from);
      return { msgs };
    },
    async commit_offsets({ offsets }) {
      for (const [key, offset] of Object.entries(offsets)) await commit(key, offset);
    },
    async list_committed_offsets({ keys }) {
      const offsets: Record<string, number> = {};
      for (const key of keys) {
        const stored = await read(`committed/${key}`);
        if (typeof stored === "number") offsets[key] = stored;
      }
      return { offsets };
    },
  });
}

export function server5c(node: Node): void {
  // Make the first node in `node_ids` (from `init`) the *leader*. That list is the same on every node.
  const getLeader = (): string => node.nodeIds[0] ?? node.id;
  const isLeader = (): boolean => node.id === getLeader();
  // The leader keeps everything in memory, and handles all four requests as in 5a.
  const local = createMemoryHandlers();
  // The other node forwards each request to the leader as an RPC, and returns the fields of the leader’s reply
  // to its client.
  node.serve(kafka, {
    send: ({ key, msg }) =>
      isLeader() ? local.send({ key, msg }) : node.rpc(getLeader(), kafka.send, { key, msg }),
    poll: ({ offsets }) =>
      isLeader() ? local.poll({ offsets }) : node.rpc(getLeader(), kafka.poll, { offsets }),
    commit_offsets: ({ offsets }) =>
      isLeader()
        ? local.commit_offsets({ offsets })
        : node.rpc(getLeader(), kafka.commit_offsets, { offsets }),
    list_committed_offsets: ({ keys }) =>
      isLeader()
        ? local.list_committed_offsets({ keys })
        : node.rpc(getLeader(), kafka.list_committed_offsets, { keys }),
  });
}
