/**
 * The probes of `--probe-recovery`. Each probe makes the same check as its workload's final phase, and
 * changes no state that a checker reads. When in doubt, make a probe strict. A strict probe only costs time,
 * but a lax probe ends the recovery too early and fails a slow, correct node.
 */
import { isSameDatum } from "@gossip-glomers/checkers";
import type { Datum, Operation } from "@gossip-glomers/history";
import { broadcast, echo, kafka, pnCounter, txnRwRegister, uniqueIds } from "@gossip-glomers/protocol";
import type { RecoveryProbe } from "@gossip-glomers/simulator/workloads";
import { splitIntoChunks } from "./final-phase.ts";
import { listMainKeys } from "./final-transactions.ts";
import {
  findHighestOffsets,
  getSentOffsets,
  type Offset,
  raiseOffset,
  withoutReached,
} from "./kafka/offsets.ts";

/** The default maximum transaction length. */
const KEYS_PER_TRANSACTION = 4;

/**
 * The Kafka probe checks only this many of the newest sends. That is enough, because the final polls continue
 * for another ten seconds.
 */
const NEWEST_SEND_COUNT = 10;

export const probeEcho: RecoveryProbe = async (askAll) =>
  (await askAll(({ call }) => call(echo.echo, { echo: "Please echo early" }))) !== null;

export const probeUniqueIds: RecoveryProbe = async (askAll) =>
  (await askAll(({ call }) => call(uniqueIds.generate, {}))) !== null;

/**
 * Every node must have every broadcast value, except for refused broadcasts. Indeterminate broadcasts count
 * too, because their values might still arrive.
 */
export const probeBroadcast: RecoveryProbe = async (askAll, history) => {
  const values = listPossibleUpdates(history, "broadcast");
  const reads = await askAll(
    async ({ call }) => new Set<Datum>((await call(broadcast.read, {})).reply.messages),
  );
  return reads?.every((read) => values.every((value) => read.has(value))) === true;
};

/** Every node must return the sum of all acknowledged and indeterminate adds. */
export const probeCounter: RecoveryProbe = async (askAll, history) => {
  const sum = listPossibleUpdates(history, "add").reduce((total: number, delta) => total + Number(delta), 0);
  const reads = await askAll(({ call }) => call(pnCounter.read, {}));
  return reads?.every(({ reply }) => reply.value === sum) === true;
};

/**
 * Every node must return the newest acknowledged messages. Unlike a client, this probe polls without
 * committing offsets.
 */
export const probeLogs: RecoveryProbe = async (askAll, history) => {
  const sends = history.filter(({ type, f }) => type === "ok" && f === "send");
  const newest = new Map<string, Offset>();
  for (const send of sends.slice(-NEWEST_SEND_COUNT)) {
    for (const [key, offset] of getSentOffsets(send)) raiseOffset(newest, key, offset);
  }
  const polls = await askAll(({ call }) => call(kafka.poll, { offsets: Object.fromEntries(newest) }));
  const polled = polls?.map(({ reply }) => findHighestOffsets(Object.entries(reply.msgs)));
  return polled?.every((offsets) => withoutReached(newest, offsets).size === 0) === true;
};

/**
 * All nodes must agree on every key. We check the newest keys first, because they are the likeliest to
 * differ.
 */
export const probeRegisters: RecoveryProbe = async (askAll, history) => {
  const keys = listMainKeys(history).map(Number).reverse();
  for (const chunk of splitIntoChunks(keys, KEYS_PER_TRANSACTION)) {
    const txn = chunk.map((key) => ["r", key, null] as const);
    const reads = await askAll(async ({ call }) => (await call(txnRwRegister.txn, { txn })).reply.txn);
    if (reads === null || !reads.every((read) => isSameDatum(read, reads[0] ?? null))) return false;
  }
  return true;
};

function listPossibleUpdates(history: readonly Operation[], name: string): readonly Datum[] {
  const completions = history.filter(({ f, type }) => f === name && (type === "ok" || type === "info"));
  return completions.map(({ value }) => value);
}
