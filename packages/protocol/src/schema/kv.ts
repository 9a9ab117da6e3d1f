/**
 * Key-value stores: the services `lin-kv`, `seq-kv` and `lww-kv`, and the workload `lin-kv`, in which the
 * nodes implement such a store. Only `cas` differs between the two.
 *
 * Maelstrom's services silently treat a missing key or value as null. These schemas require both, because
 * an omission is almost certainly a bug.
 */
import { anything, boolean } from "./json-schema.ts";
import type { Protocol, Rpc } from "./rpc.ts";

const KEY_DOES_NOT_EXIST = { code: 20, text: "key does not exist" };
const PRECONDITION_FAILED = { code: 22, text: "current value 7 is not 5" };

const key = anything('Any value, including null. Keys are compared by structure: 1 is not "1".');

const read: Rpc = {
  type: "read",
  name: "KvRead",
  description: "Requests the value of a key.",
  request: { key },
  reply: { value: anything("The value of the key.") },
  errors: [KEY_DOES_NOT_EXIST],
  examples: [{ request: { key: 3 }, reply: { value: 5 } }],
};

const write: Rpc = {
  type: "write",
  name: "KvWrite",
  description: "Sets the value of a key, and creates the key if necessary.",
  request: { key, value: anything("The new value.") },
  reply: {},
  examples: [{ request: { key: 3, value: 5 }, reply: {} }],
};

const cas: Rpc = {
  type: "cas",
  name: "LinKvCas",
  description: "Sets the value of a key to `to` if it is currently `from` (compare-and-set).",
  request: { key, from: anything("The expected value."), to: anything("The new value.") },
  reply: {},
  errors: [KEY_DOES_NOT_EXIST, PRECONDITION_FAILED],
  examples: [{ request: { key: 3, from: 5, to: 6 }, reply: {} }],
};

const casOrCreate: Rpc = {
  ...cas,
  name: "KvCas",
  request: {
    ...cas.request,
    create_if_not_exists: boolean(
      "Whether to set a missing key to `to`, regardless of `from`. The service `lww-kv` ignores this option and replies with error 20.",
    ),
  },
  optional: ["create_if_not_exists"],
  examples: [
    ...cas.examples,
    { request: { key: "seen", from: [], to: ["n1"], create_if_not_exists: true }, reply: {} },
  ],
};

export const linKvWorkload: Protocol = {
  name: "lin-kv",
  exportName: "linKvWorkload",
  kind: "workload",
  description: "The nodes form a linearizable key-value store.",
  guarantees: {
    "lin-kv":
      "Linearizability. Each request takes effect at one instant before its reply, whichever node receives it.",
  },
  rpcs: [read, write, cas],
};

export const kv: Protocol = {
  name: "kv",
  exportName: "kv",
  kind: "service",
  description:
    "The services `lin-kv` (linearizable), `seq-kv` (sequentially consistent) and `lww-kv` (last write wins) support the same requests. Send these bodies with the name of the service as `dest`.",
  guarantees: {
    "lin-kv":
      "Linearizability. A read returns the latest value, whichever node wrote it, and a compare-and-set (cas) compares `from` with that value.",
    "seq-kv":
      "Sequential consistency. All nodes see the writes in the same order, and each node sees its own writes. But reads may return a stale value indefinitely, and a cas may fail because it compared `from` with a stale value. A cas never changes a value that differs from `from`. To get an up-to-date read, first write a value that the store has never held. You can write it to any key.",
    "lww-kv":
      "Eventual consistency: the last write wins. A request goes to a random replica, so a node may miss its own write, two nodes may both succeed with the same cas, and an acknowledged write may be lost. On Maelstrom 0.2.4 the two replicas never converge, so about half of all reads miss a write for ever. In glomers they converge, except with --maelstrom-compat.",
  },
  rpcs: [read, write, casOrCreate],
};
