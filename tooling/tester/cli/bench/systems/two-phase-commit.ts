/**
 * A sharded store for `txn-list-append`. It uses two-phase locking, and two-phase commit with presumed abort
 * (Mohan, Lindsay and Obermarck, "Transaction Management in the R* Distributed Database Management System").
 *
 * The node that receives a transaction coordinates it, and the nodes that own its keys are the participants.
 * A participant votes no instead of waiting for a lock, so there are no deadlocks. A transaction is committed
 * once its ID is in the coordinator's log.
 */
import {
  isRpcError,
  type Json,
  message,
  type Node,
  RpcError,
  type TxnAppend,
  type TxnRead,
  type TxnReadList,
  txnListAppend,
} from "@gossip-glomers/protocol";
import { runServer } from "@gossip-glomers/protocol/stdio";
import { openLog } from "./write-ahead-log.ts";

const INQUIRY_INTERVAL_MS = 500;

type Step = TxnRead | TxnAppend;
type StepResult = TxnReadList | TxnAppend;
type Outcome = "commit" | "abort";

/** The part of a transaction that one participant executes. */
interface Branch {
  readonly id: string;
  readonly coordinator: string;
  readonly steps: readonly Step[];
}

interface Decision {
  readonly id: string;
  readonly outcome: Outcome;
}

/** A successful reply is a yes vote, and an error is a no vote. */
const prepare = message<{ branch: Branch }, { results: StepResult[] }>("prepare");
const decide = message<Decision>("decide");
const inquire = message<{ id: string }>("inquire");

function isConflict([kindA, keyA]: Step, [kindB, keyB]: Step): boolean {
  return keyA === keyB && (kindA === "append" || kindB === "append");
}

function serveParticipant(node: Node): void {
  const lists = new Map<Json, Json[]>();
  const prepared = new Map<string, Branch>();
  /** The steps whose keys each transaction has locked. Reads share a lock, and appends do not. */
  const locks = new Map<string, readonly Step[]>();
  const finished = new Set<string>();

  /** Runs the steps without changing any list. Returns their results, and the lists that a commit must store. */
  function evaluate(steps: readonly Step[]): { results: StepResult[]; writes: Map<Json, Json[]> } {
    const results: StepResult[] = [];
    const writes = new Map<Json, Json[]>();
    for (const [kind, key, value] of steps) {
      const list = writes.get(key) ?? lists.get(key) ?? [];
      if (kind === "append") writes.set(key, [...list, value]);
      results.push(kind === "append" ? [kind, key, value] : [kind, key, list]);
    }
    return { results, writes };
  }

  function begin(branch: Branch): void {
    prepared.set(branch.id, branch);
    locks.set(branch.id, branch.steps);
    // A prepared participant cannot decide alone, so it keeps asking the coordinator for the outcome.
    const timer = node.every(INQUIRY_INTERVAL_MS, () => {
      if (prepared.has(branch.id)) node.send(branch.coordinator, inquire, { id: branch.id });
      else timer.cancel();
    });
  }

  function finish({ id, outcome }: Decision): void {
    const branch = prepared.get(id);
    if (branch !== undefined && outcome === "commit") {
      for (const [key, list] of evaluate(branch.steps).writes) lists.set(key, list);
    }
    prepared.delete(id);
    locks.delete(id);
    finished.add(id);
  }

  const save = openLog<Branch | Decision>("participant", (record) => {
    if ("outcome" in record) finish(record);
    else begin(record);
  });

  function isLocked(step: Step): boolean {
    return [...locks.values()].flat().some((held) => isConflict(held, step));
  }

  node.on(prepare, ({ branch }) => {
    if (finished.has(branch.id)) throw RpcError.abort("the transaction has ended");
    if (!prepared.has(branch.id)) {
      if (branch.steps.some(isLocked)) throw RpcError.txnConflict("a key is locked");
      save(branch);
    }
    return { results: evaluate(branch.steps).results };
  });

  node.on(decide, ({ id, outcome }) => {
    if (!finished.has(id)) save({ id, outcome });
  });
}

function serveCoordinator(node: Node): void {
  const voting = new Set<string>();
  const committed = new Set<string>();
  const saveCommit = openLog<string>("coordinator", (id) => committed.add(id));

  function findOwner([, key]: Step): string {
    return node.nodeIds[Number(key) % node.nodeIds.length] ?? node.id;
  }

  /** Returns the result of each step. Rejects unless every participant votes yes in time. */
  async function collectVotes(
    id: string,
    txn: readonly Step[],
    participants: string[],
  ): Promise<StepResult[]> {
    const resultsByOwner = new Map<string, StepResult[]>();
    const votes = participants.map(async (participant) => {
      const steps = txn.filter((step) => findOwner(step) === participant);
      const { results } = await node.rpc(participant, prepare, {
        branch: { id, coordinator: node.id, steps },
      });
      resultsByOwner.set(participant, [...results]);
    });
    await Promise.all(votes);
    return txn
      .map((step) => resultsByOwner.get(findOwner(step))?.shift())
      .filter((result) => result !== undefined);
  }

  function announce(id: string, outcome: Outcome, participants: string[]): void {
    for (const participant of participants) node.send(participant, decide, { id, outcome });
  }

  node.on(txnListAppend.txn, async ({ txn }) => {
    const id = `${node.id}-${node.runtime.random()}`;
    const participants = [...new Set(txn.map(findOwner))];
    voting.add(id);
    try {
      const results = await collectVotes(id, txn, participants);
      saveCommit(id);
      announce(id, "commit", participants);
      return { txn: results };
    } catch (error) {
      if (!isRpcError(error)) throw error;
      announce(id, "abort", participants);
      throw RpcError.txnConflict("a participant did not vote yes");
    } finally {
      voting.delete(id);
    }
  });

  node.on(inquire, ({ id }, { src }) => {
    if (voting.has(id)) return;
    announce(id, committed.has(id) ? "commit" : "abort", [src]);
  });
}

runServer((node) => {
  node.onInit(() => {
    serveParticipant(node);
    serveCoordinator(node);
  });
});
