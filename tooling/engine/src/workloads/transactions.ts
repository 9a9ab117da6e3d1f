/** Workloads `txn-list-append` and `txn-rw-register` (MAELSTROM.md 10.8): transactions over lists and over registers. */
import { type Datum, isVector, Keyword, keyword } from "@gossip-glomers/history";
import { txnListAppend, txnRwRegister } from "@gossip-glomers/protocol";
import {
  type Connection,
  type Generator,
  type Random,
  unfold,
  type Workload,
} from "@gossip-glomers/simulator";
import type { TestOptions } from "../options/read-options.ts";

/** The options that shape transactions. */
export type TransactionOptions = Pick<TestOptions, "keyCount" | "maxTxnLength" | "maxWritesPerKey">;

/** Live keys unless `--key-count` says otherwise. */
export const DEFAULT_KEY_COUNT = 10;

export function txnListAppendWorkload(options: TransactionOptions): Workload {
  return transactional("txn-list-append", "append", options, async ({ call }, txn) => {
    return (await call(txnListAppend.txn, { txn })).reply.txn;
  });
}

export function txnRwRegisterWorkload(options: TransactionOptions): Workload {
  return transactional("txn-rw-register", "w", options, async ({ call }, txn) => {
    return (await call(txnRwRegister.txn, { txn })).reply.txn;
  });
}

/** A read or a write, as a node is asked for it. */
type Step<Write> = readonly ["r", number, null] | readonly [Write, number, number];

/** Function, key and value of an answer. */
type MicroOperation = readonly [f: string, key: Datum, value: Datum];

/**
 * @param write - the name of a write: `append` or `w`
 * @param execute - has a node do the transaction; returns the micro-operations of its answer
 */
function transactional<const Write extends string>(
  name: string,
  write: Write,
  options: TransactionOptions,
  execute: (connection: Connection, txn: readonly Step<Write>[]) => Promise<readonly MicroOperation[] | null>,
): Workload {
  return {
    name,
    reusableClients: true,
    errors: { kind: "standard", idempotent: new Set() },
    client: (connection) => ({
      async invoke({ value }) {
        const answer = (await execute(connection, stepsIn(value, write))) ?? [];
        return { type: "ok", value: answer.map(([f, key, got]) => [keyword(f), key, got]) };
      },
    }),
    generator: () => transactions(write, options),
  };
}

/** Transactions of 1 … `maxTxnLength` accesses: `[[:r 3 nil] [:append 3 2]]`. */
function transactions(write: string, options: TransactionOptions): Generator {
  const { keyCount, maxTxnLength, maxWritesPerKey } = options;
  return unfold(freshKeys(keyCount ?? DEFAULT_KEY_COUNT), (pool, { random }) => {
    const value: Datum[] = [];
    let live = pool;
    for (let left = 1 + random.integer(maxTxnLength); left > 0; left--) {
      const { access, pool: after } = drawAccess(live, maxWritesPerKey, random);
      value.push([keyword(access.value === null ? "r" : write), access.key, access.value]);
      live = after;
    }
    return [{ f: "txn", value }, live];
  });
}

function stepsIn<Write>(value: Datum, write: Write): readonly Step<Write>[] {
  if (!isVector(value)) throw new TypeError("transactions: a value is no list of accesses; this is a bug");
  return value.map((item) => {
    const [f, key, written] = isVector(item) ? item : [];
    if (f instanceof Keyword && typeof key === "number") {
      if (written === null) return ["r", key, null];
      if (typeof written === "number") return [write, key, written];
    }
    throw new TypeError("transactions: an access is no [f key value]; this is a bug");
  });
}

export interface LiveKey {
  readonly key: number;
  /** What is written to it next: 1, 2, … */
  readonly nextValue: number;
}

/**
 * The keys in use, later ones chosen more often. Each value is written to a key only once, so that a checker knows who
 * wrote it. After its share of writes, a key is replaced by a new one, so that there are few enough versions to
 * compare.
 */
export type KeyPool = readonly LiveKey[];

/** Keys 0 … `count` − 1, not yet written to. */
export function freshKeys(count: number): KeyPool {
  return Array.from({ length: count }, (_, key) => ({ key, nextValue: 1 }));
}

/** One access to one key; `value` is null for a read. */
export interface Access {
  readonly key: number;
  readonly value: number | null;
}

/** Draws a read or a write of a key. A write to a used-up key replaces the key, and everything is drawn again. */
export function drawAccess(
  pool: KeyPool,
  maxWritesPerKey: number,
  random: Random,
): { readonly access: Access; readonly pool: KeyPool } {
  let live = pool;
  for (;;) {
    const isWrite = random.integer(2) === 1;
    const index = exponentialIndex(live.length, random);
    const chosen = live[index];
    if (chosen === undefined) throw new RangeError(`drawAccess: there is no key ${index}; use at least one`);
    const { key, nextValue } = chosen;
    if (!isWrite) return { access: { key, value: null }, pool: live };
    if (nextValue <= maxWritesPerKey) {
      return { access: { key, value: nextValue }, pool: live.with(index, { key, nextValue: nextValue + 1 }) };
    }
    const newest = live.reduce((largest, other) => Math.max(largest, other.key), 0) + 1;
    live = live.with(index, { key: newest, nextValue: 1 });
  }
}

/** A draw has 53 bits, so what is less likely than 2^-52 never comes up; and 2^n must stay a finite number. */
const MOST = 52;

/**
 * An index below `count`, each twice as likely as the one before it: i with probability 2^i / (2^count − 1). So about
 * half of all draws are the last one.
 *
 * By inversion: for x uniform in [0, 2^(count + 1) − 2), log2(x + 2) lies in [1, count + 1), and each whole step of it
 * covers twice as many x as the one before.
 */
export function exponentialIndex(count: number, random: Random): number {
  const drawn = Math.min(count, MOST);
  const x = random.float() * (2 ** (drawn + 1) - 2);
  const index = Math.floor(Math.log2(x + 2)) - 1;
  // Rounding may carry the largest x over the edge.
  return count - drawn + Math.min(index, drawn - 1);
}
