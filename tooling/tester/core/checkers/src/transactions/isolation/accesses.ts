/** Indexes the reads and writes of a history by key. reads-from.ts then links each read to its write. */
import type { Datum } from "@gossip-glomers/trace";
import { type Identity, identityOf } from "../../datum/identity.ts";
import { isWrite, type MicroOperation, type Transaction } from "../transaction.ts";
import type { Access } from "./violation.ts";

export interface Read extends Access {
  readonly kind: "read";
  readonly key: Key;
  /** The latest earlier write to the key in the same transaction. */
  readonly ownWrite: Write | null;
  /**
   * The version that this read observed from another transaction. Null if the read does not constrain the
   * transaction order. That applies to a read of the transaction's own write, a permitted dirty read, and a
   * read of an ambiguous value.
   */
  source: Version | null;
}

export interface Write extends Access {
  readonly kind: "write";
  /** Writes are numbered from 0, in the order of their transactions' invocations. */
  readonly id: number;
  readonly key: Key;
  /** The latest earlier write to the key in the same transaction. */
  readonly ownWrite: Write | null;
  /**
   * Whether this is the transaction's last write to the key. Other transactions may see only the last write.
   */
  isFinal: boolean;
  readers: Read[] | null;
  /** A version that must come before this write, according to the history. */
  predecessor: Version | null;
  /** One of the writes whose `predecessor` is this write. */
  successor: Write | null;
}

/** The state of a key before any write: nil, or the empty list. */
export interface InitialVersion {
  readonly kind: "initial";
  readonly key: Key;
  readers: Read[] | null;
  successor: Write | null;
}

export type Version = Write | InitialVersion;

export class Key {
  /** Keys are numbered from 0. */
  readonly id: number;
  readonly value: Datum;
  readonly initial: InitialVersion = { kind: "initial", key: this, readers: null, successor: null };
  /** All writes, committed or not, in the order of their ids. */
  readonly writes: Write[] = [];
  /**
   * Maps each value to the first write that a read may legally observe. If there is no such write, maps the
   * value to an aborted write.
   */
  readonly writeByValue: Map<Identity, Write> = new Map();
  /**
   * If several readable writes wrote the same value, this map lists them under that value. Null if no value
   * repeats.
   */
  repeatedWrites: Map<Identity, Write[]> | null = null;
  /** If the key holds a list: the committed appends that reads observed, in list order. */
  readonly observedAppends: Write[] = [];
  /** If the key holds a list: a read that returned all of `observedAppends`. */
  longestRead: Read | null = null;

  constructor(id: number, value: Datum) {
    this.id = id;
    this.value = value;
  }
}

export interface AccessIndex {
  readonly keys: readonly Key[];
  /** The reads and writes of each transaction in program order, by the transaction's id. */
  readonly accesses: readonly (readonly (Read | Write)[])[];
  readonly writeCount: number;
}

/** @param areAbortedWritesReadable whether aborted writes count as possible sources of a repeated value */
export function indexAccesses(
  transactions: readonly Transaction[],
  areAbortedWritesReadable: boolean,
): AccessIndex {
  const keys = new Map<Identity, Key>();
  let writeCount = 0;

  function index(transaction: Transaction, step: MicroOperation): Read | Write {
    const key = keys.getOrInsertComputed(step.keyIdentity, () => new Key(keys.size, step.key));
    const lastWrite = key.writes.at(-1);
    const ownWrite = lastWrite?.transaction === transaction ? lastWrite : null;
    if (!isWrite(step)) return { kind: "read", transaction, step, key, ownWrite, source: null };

    if (ownWrite !== null) ownWrite.isFinal = false;
    const write: Write = {
      kind: "write",
      id: writeCount++,
      transaction,
      step,
      key,
      ownWrite,
      isFinal: true,
      readers: null,
      predecessor: null,
      successor: null,
    };
    addWrite(key, write, areAbortedWritesReadable);
    return write;
  }

  const accesses = transactions.map((transaction) =>
    executedSteps(transaction).map((step) => index(transaction, step)),
  );
  return { keys: [...keys.values()], accesses, writeCount };
}

function addWrite(key: Key, write: Write, areAbortedWritesReadable: boolean): void {
  key.writes.push(write);
  const value = identityOf(write.step.value);
  const first = key.writeByValue.get(value);
  if (first === undefined) {
    key.writeByValue.set(value, write);
    return;
  }
  // Ignore aborted duplicates, so that retrying a transaction with the same values does not make reads
  // ambiguous.
  if (!areAbortedWritesReadable && write.transaction.status === "fail") return;
  if (!areAbortedWritesReadable && first.transaction.status === "fail") {
    key.writeByValue.set(value, write);
    return;
  }
  key.repeatedWrites ??= new Map();
  const repeated = key.repeatedWrites.get(value);
  if (repeated === undefined) key.repeatedWrites.set(value, [first, write]);
  else repeated.push(write);
}

/**
 * Combines the requested steps with the reply's results. The request and reply conflict only if a node
 * misreports the transaction. In that case, we take the writes from the request, since the client knows what
 * it asked for. We keep a read only if the reply contains it at the same position.
 */
function executedSteps({ steps, requestedSteps }: Transaction): readonly MicroOperation[] {
  if (requestedSteps === steps) return steps;
  return requestedSteps.flatMap((requested, i) => {
    // Take a write from the request if it specifies a value. If the value is null, the store chooses it, and
    // we look it up in the reply below.
    if (isWrite(requested) && requested.value !== null) return [requested];
    const reported = steps.length === requestedSteps.length ? steps[i] : undefined;
    const isSameStep = reported?.kind === requested.kind && reported.keyIdentity === requested.keyIdentity;
    if (isSameStep) return [reported];
    return isWrite(requested) ? [requested] : [];
  });
}
