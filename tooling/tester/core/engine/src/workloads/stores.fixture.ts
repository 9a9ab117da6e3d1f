/** Nodes for the transactional workloads: a correct one, and several with a bug. */
import {
  type Definition,
  forwardError,
  type Json,
  type Node,
  RpcError,
  type TxnAppend,
  type TxnRead,
  type TxnReadList,
  type TxnReadRegister,
  type TxnWrite,
  txnListAppend,
  txnRwRegister,
} from "@gossip-glomers/protocol";

/** Executes a transaction atomically. */
type Execute<In, Out> = (transaction: readonly In[]) => readonly Out[];
type Server = (node: Node) => void;
type Transaction<In, Out> = Definition<
  { readonly txn: readonly In[] },
  { readonly txn: readonly Out[] | null }
>;

function createListStore(): Execute<TxnRead | TxnAppend, TxnReadList | TxnAppend> {
  const lists = new Map<Json, readonly Json[]>();
  return (transaction) =>
    transaction.map((access) => {
      const [f, key, element] = access;
      const list = lists.get(key) ?? null;
      if (f === "r") return ["r", key, list];
      lists.set(key, [...(list ?? []), element]);
      return access;
    });
}

function createRegisterStore(): Execute<TxnRead | TxnWrite, TxnReadRegister | TxnWrite> {
  const registers = new Map<Json, Json>();
  return (transaction) =>
    transaction.map((access) => {
      const [f, key, value] = access;
      if (f === "r") return ["r", key, registers.get(key) ?? null];
      registers.set(key, value);
      return access;
    });
}

export interface TransactionServers {
  /** Strictly serializable: all nodes forward to n0, which executes transactions serially. */
  readonly correct: Server;
  /** Nothing is replicated. */
  readonly "keeps a store of its own": Server;
  /** Every tenth transaction is reported as aborted, but its writes remain. */
  readonly "keeps the writes of aborted transactions": Server;
  /** The micro-operations of concurrent transactions interleave. */
  readonly "does not isolate transactions": Server;
}

export const listServers: TransactionServers = createServers(txnListAppend.txn, createListStore);
export const registerServers: TransactionServers = createServers(txnRwRegister.txn, createRegisterStore);

function createServers<In, Out>(
  definition: Transaction<In, Out>,
  makeStore: () => Execute<In, Out>,
): TransactionServers {
  return {
    correct(node) {
      const execute = makeStore();
      serveAtLeader(node, definition, execute);
    },
    "keeps a store of its own"(node) {
      const execute = makeStore();
      node.on(definition, ({ txn }) => ({ txn: execute(txn) }));
    },
    "keeps the writes of aborted transactions"(node) {
      const execute = makeStore();
      let count = 0;
      serveAtLeader(node, definition, (transaction) => {
        const done = execute(transaction);
        count += 1;
        if (count % 10 === 0) throw RpcError.txnConflict("aborted, it says");
        return done;
      });
    },
    "does not isolate transactions"(node) {
      const execute = makeStore();
      serveAtLeader(node, definition, async (transaction) => {
        const done: Out[] = [];
        for (const access of transaction) {
          done.push(...execute([access]));
          await new Promise<void>((resume) => node.after(20, resume));
        }
        return done;
      });
    },
  };
}

function serveAtLeader<In, Out>(
  node: Node,
  definition: Transaction<In, Out>,
  execute: (transaction: readonly In[]) => readonly Out[] | Promise<readonly Out[]>,
): void {
  node.on(definition, async (request) =>
    node.id === "n0"
      ? { txn: await execute(request.txn) }
      : node.rpc("n0", definition, request).catch(forwardError),
  );
}
