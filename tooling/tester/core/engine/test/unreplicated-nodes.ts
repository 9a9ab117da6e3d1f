/** An unreplicated node for each workload. It is correct alone, but wrong in a cluster. */
import {
  broadcast,
  echo,
  gCounter,
  gSet,
  type Json,
  kafka,
  linKvWorkload,
  type Node,
  RpcError,
  txnListAppend,
  txnRwRegister,
  uniqueIds,
  type WorkloadName,
} from "@gossip-glomers/protocol";

type Server = (node: Node) => void;

export const unreplicatedNodes: Readonly<Record<WorkloadName, Server>> = {
  broadcast: (node) => {
    const messages: Json[] = [];
    node.serve(broadcast, {
      topology: () => {},
      broadcast: ({ message }) => void messages.push(message),
      read: () => ({ messages }),
    });
  },
  "g-set": (node) => {
    const value: Json[] = [];
    node.serve(gSet, { add: ({ element }) => void value.push(element), read: () => ({ value }) });
  },
  "g-counter": counter,
  "pn-counter": counter,
  echo: (node) =>
    node.serve(echo, { echo: ({ echo }) => ({ echo: node.peers.length === 0 ? echo : `${echo}?` }) }),
  "unique-ids": (node) => {
    let id = 0;
    node.serve(uniqueIds, { generate: () => ({ id: id++ }) });
  },
  "lin-kv": (node) => {
    const values = new Map<Json, Json>();
    const get = (key: Json): Json => {
      const value = values.get(key);
      if (value === undefined) throw new RpcError(20, "there is no such key");
      return value;
    };
    node.serve(linKvWorkload, {
      read: ({ key }) => ({ value: get(key) }),
      write: ({ key, value }) => void values.set(key, value),
      cas: ({ key, from, to }) => {
        if (get(key) !== from) throw new RpcError(22, `it is not ${from}`);
        values.set(key, to);
      },
    });
  },
  kafka: (node) => {
    const logs = new Map<string, Json[]>();
    const commits = new Map<string, number>();
    node.serve(kafka, {
      send: ({ key, msg }) => {
        const log = logs.get(key) ?? [];
        logs.set(key, log);
        return { offset: log.push(msg) - 1 };
      },
      poll: ({ offsets }) => ({
        msgs: Object.fromEntries(
          Object.entries(offsets).map(([key, from]) => [
            key,
            (logs.get(key) ?? []).slice(from, from + 10).map((msg, index) => [from + index, msg] as const),
          ]),
        ),
      }),
      commit_offsets: ({ offsets }) => {
        for (const [key, offset] of Object.entries(offsets)) commits.set(key, offset);
      },
      list_committed_offsets: ({ keys }) => ({
        offsets: Object.fromEntries(
          keys.flatMap((key) => (commits.has(key) ? [[key, commits.get(key) ?? 0]] : [])),
        ),
      }),
    });
  },
  "txn-rw-register": (node) => {
    const values = new Map<Json, Json>();
    node.serve(txnRwRegister, {
      txn: ({ txn }) => ({
        txn: txn.map(([f, key, value]) => {
          if (f === "w") values.set(key, value);
          return [f, key, f === "r" ? (values.get(key) ?? null) : value] as (typeof txn)[number];
        }),
      }),
    });
  },
  "txn-list-append": (node) => {
    const lists = new Map<Json, Json[]>();
    node.serve(txnListAppend, {
      txn: ({ txn }) => ({
        txn: txn.map(([f, key, value]) => {
          if (f === "append") lists.set(key, [...(lists.get(key) ?? []), value]);
          return [f, key, f === "r" ? (lists.get(key) ?? null) : value] as (typeof txn)[number];
        }),
      }),
    });
  },
};

function counter(node: Node): void {
  let value = 0;
  node.serve(gCounter, {
    add: ({ delta }) => {
      value += delta;
    },
    read: () => ({ value }),
  });
}
