/**
 * Warns of reads which show that replicas of a register do not converge.
 *
 *     1 s   n0 confirms a write of 12 to key 7, during a partition
 *     2 s   the partition heals
 *     9 s   n0 returns 12 for key 7, but n1 still returns 11
 *
 * The weak isolation levels say nothing about convergence, so such a node passes. But once two writes have
 * had time to reach every node, all nodes must prefer the same one, or a newer one. Two *settled* reads that
 * return different values therefore show a divergence, even at different times. If one value is known to be
 * the older, only the read that returns it has to be settled.
 *
 * No run can prove that a node would never catch up. So a read counts as settled only long after the writes
 * and the last fault, and a single node that does catch up that late silences the warning for the whole run.
 */
import {
  completedBefore,
  formatValue,
  type Identity,
  identityOf,
  isSameDatum,
  type TransactionAccess,
} from "@gossip-glomers/checkers";
import {
  countBefore,
  getOrAdd,
  groupBy,
  listCrashes,
  type Nanoseconds,
  type Run,
} from "@gossip-glomers/history";
import { explainLoss } from "../causes/lost-write.ts";
import { findHandling } from "../evidence/handling.ts";
import { estimateSettlingTime } from "../evidence/settling-time.ts";
import { buildCase } from "../finding/build-case.ts";
import { buildFindings, type FindingCase } from "../finding/build-findings.ts";
import type { Cause } from "../finding/cause.ts";
import type { Finding } from "../finding.ts";
import { faultSteps } from "../steps/fault-steps.ts";
import { phrase } from "../wording/phrase.ts";
import { findFirstReceipt, locateLossOfWrite } from "./causes/replication.ts";
import type { TransactionContext } from "./context.ts";
import { listQuietPeriods, type QuietPeriod } from "./quiet-periods.ts";
import { toReadResult } from "./read-result.ts";
import { listCauseSteps, listTransactionSteps } from "./steps.ts";

/** A read of a key that its transaction had not written before, so that it shows the state of the replica. */
interface ReplicaRead extends TransactionAccess {
  readonly node: string;
  /** Undefined if a fault or a lost message overlaps the read. */
  readonly period: QuietPeriod | undefined;
  /** The committed write that it returned. Undefined if it returned null. */
  readonly write: TransactionAccess | undefined;
  readonly writerNode: string | undefined;
}

interface Divergence {
  readonly settled: ReplicaRead;
  /** A read of another value on another node. */
  readonly other: ReplicaRead;
  /** The time from both writes and the last fault to the settled read. */
  readonly quietTime: Nanoseconds;
}

export function warnOfDivergence(context: TransactionContext): readonly Finding[] {
  const { run } = context;
  if (context.isList || run.events.length === 0) return [];
  const settlingTime = estimateSettlingTime(run);
  const hasCrashes = listCrashes(run).length > 0;

  const divergences: Divergence[] = [];
  for (const reads of groupBy(listReplicaReads(context), ({ step }) => step.keyIdentity).values()) {
    const keyDivergences = findDivergences(reads, settlingTime, hasCrashes);
    if (keyDivergences.some((divergence) => convergesLater(run, divergence, reads))) return [];
    // One example for each key is enough.
    divergences.push(...keyDivergences.slice(0, 1));
  }
  const cases = divergences.map((divergence) => () => explainDivergence(context, divergence));
  return buildFindings(run, "diverged-replicas", "warning", cases);
}

/** Whether one of the two nodes later got the other's value, which shows that replication is merely slow. */
function convergesLater(run: Run, { settled, other }: Divergence, reads: readonly ReplicaRead[]): boolean {
  if (catchesUp(run, settled, other, reads)) return true;
  // If the settled read has the older value, it is no progress that the other node receives that value.
  return !isSuperseded(settled, other) && catchesUp(run, other, settled, reads);
}

function listReplicaReads(context: TransactionContext): readonly ReplicaRead[] {
  const periods = listQuietPeriods(context.run);
  const reads: ReplicaRead[] = [];
  for (const { transaction, step, ownWrite } of context.listReads()) {
    const { invocation, completion } = transaction;
    const node = context.run.operationEvents.get(completion.index)?.node;
    if (ownWrite !== undefined || node === undefined) continue;

    const write = context.findWrite(step, step.value);
    // An indeterminate write has no known time from which to count.
    if (step.value !== null && write?.transaction.status !== "ok") continue;
    const writerNode = write && context.run.operationEvents.get(write.transaction.completion.index)?.node;
    const period = findEnclosingPeriod(periods, invocation.time, completion.time);
    reads.push({ transaction, step, node, period, write, writerNode });
  }
  return reads;
}

function findEnclosingPeriod(periods: readonly QuietPeriod[], from: Nanoseconds, to: Nanoseconds) {
  const lastBegun = periods[countBefore(periods, ({ start }) => start, from) - 1];
  return lastBegun !== undefined && to < lastBegun.end ? lastBegun : undefined;
}

/**
 * @param reads the reads of one key, in the order of their invocations
 * @param hasCrashes a crash may erase a write before it spreads, so that an older value rightly stays
 */
function findDivergences(reads: readonly ReplicaRead[], settlingTime: Nanoseconds, hasCrashes: boolean) {
  const lastReads = keepLastReads(reads);
  const divergences: Divergence[] = [];
  for (const settled of lastReads) {
    for (const other of lastReads) {
      if (settled.node === other.node || isSameDatum(settled.step.value, other.step.value)) continue;
      const quietTime = measureSettling(settled, other, settlingTime);
      if (quietTime === undefined) continue;
      const areBothSettled =
        other.period === settled.period && measureSettling(other, settled, settlingTime) !== undefined;
      const isKnownToBeBehind = !hasCrashes && isSuperseded(settled, other);
      if (areBothSettled || isKnownToBeBehind) {
        divergences.push({ settled, other, quietTime });
      }
    }
  }
  // A read that is known to be behind makes the clearest example.
  return divergences.sort((a, b) => writtenAt(a.settled) - writtenAt(b.settled));
}

/**
 * Returns the time from both reads' writes and the last fault to `read`, or undefined if that is too short.
 */
function measureSettling(read: ReplicaRead, other: ReplicaRead, settlingTime: Nanoseconds) {
  const { period } = read;
  if (period === undefined) return undefined;
  // With exponential backoff, the first retry after an outage can take as long as the outage did.
  const mayBeBackingOff = invokedAt(read) - period.start < period.previousOutage;
  if (mayBeBackingOff) return undefined;
  const quietTime = invokedAt(read) - Math.max(period.start, writtenAt(read), writtenAt(other));
  return quietTime >= settlingTime ? quietTime : undefined;
}

/**
 * Whether `older` returned nothing, or a value that the node which wrote it later replaced with `newer`'s.
 */
function isSuperseded(older: ReplicaRead, newer: ReplicaRead): boolean {
  if (newer.write === undefined) return false;
  if (older.write === undefined) return true;
  return (
    older.writerNode === newer.writerNode && completedBefore(older.write.transaction, newer.write.transaction)
  );
}

/** Keeps each node's last read of each value, which is the most settled one. */
function keepLastReads(reads: readonly ReplicaRead[]): readonly ReplicaRead[] {
  const byNode = new Map<string, Map<Identity, ReplicaRead>>();
  for (const read of reads) {
    getOrAdd(byNode, read.node, () => new Map()).set(identityOf(read.step.value), read);
  }
  return [...byNode.values()].flatMap((byValue) => [...byValue.values()]);
}

function invokedAt({ transaction }: ReplicaRead): Nanoseconds {
  return transaction.invocation.time;
}

/** When the write that a read returned was confirmed. The initial null dates from the start of the run. */
function writtenAt({ write }: ReplicaRead): Nanoseconds {
  return write?.transaction.completion.time ?? 0;
}

/** Whether the node of `behind` later received or returned the value that `ahead` returned. */
function catchesUp(
  run: Run,
  behind: ReplicaRead,
  ahead: ReplicaRead,
  reads: readonly ReplicaRead[],
): boolean {
  if (ahead.write === undefined) return false;
  const receipt = findFirstReceipt(run, behind.node, ahead.write.step);
  const receivedAt = receipt === undefined ? undefined : run.deliveries.get(receipt.message.id);
  if (receivedAt !== undefined && receivedAt > invokedAt(behind)) return true;
  const laterReads = reads.filter((read) => read.node === behind.node && invokedAt(read) > invokedAt(behind));
  return laterReads.some(({ write }) => write === ahead.write);
}

function explainDivergence(context: TransactionContext, divergence: Divergence): FindingCase {
  const { settled, other, quietTime } = divergence;
  const lost = explainLostWrite(context, settled, other);
  const readers = [settled.transaction, other.transaction];
  const writers = [other, settled].flatMap(({ write }) => write?.transaction ?? []);
  const keys = new Set([settled.step.keyIdentity]);
  const messages = context.citeRequests(...readers);
  return buildCase({
    headline: {
      kind: "txn-replicas-diverge",
      key: formatValue(settled.step.key),
      node: settled.node,
      result: toReadResult(settled.step.value),
      otherNode: other.node,
      otherResult: toReadResult(other.step.value),
      messages,
    },
    claims: [
      { kind: "txn-read-was-settled", node: settled.node, quietTime, messages },
      ...(lost?.claims ?? []),
    ],
    advice: phrase(lost === undefined ? "advice-make-replicas-converge" : "advice-resend-after-loss"),
    steps: [
      ...(lost === undefined ? [] : listCauseSteps(context, lost)),
      ...readers.flatMap((txn) =>
        listTransactionSteps(context, txn, keys, { isWrong: txn === settled.transaction }),
      ),
      ...(settled.period ? faultSteps(context.run, settled.period.start, settled.period.start) : []),
      ...writers.flatMap((txn) => listTransactionSteps(context, txn, keys)),
    ],
    at: settled.transaction.completion.time,
    operations: [...writers, ...readers].map(({ completion }) => completion.index),
  });
}

function explainLostWrite(
  { run }: TransactionContext,
  behind: ReplicaRead,
  { write }: ReplicaRead,
): Cause | undefined {
  const reading = findHandling(run, behind.transaction.completion);
  if (write === undefined || reading === null) return undefined;
  const loss = locateLossOfWrite(run, write.transaction, write.step, reading);
  return loss?.fate.kind === "lost" ? explainLoss(loss) : undefined;
}
