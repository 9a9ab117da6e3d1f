/**
 * Warns of a node that gives up on replicating a write, so that two replicas of a register stay different.
 *
 *     c1 -> n0   txn [["w",12,5]], which n0 confirms
 *     n0 -> n1   {"type":"copy","key":12,"value":5}, dropped by a partition
 *                the partition heals, and the write is never sent again
 *
 * Reads rarely show this (divergence.ts): clients retire a key after a few writes, and the workload has no
 * final reads. So this file argues from the messages. Each of its demands rules out a correct design:
 *
 *     demand                                                  the design that it rules out
 *     the write was sent to the peer, and always dropped      sharding: the peer holds no replica of the key
 *     no message may have delivered it in another form        repair by a compressed or encoded snapshot
 *     every write that both nodes may have is older           resending only the newest value of a key
 *     the peer answers reads from its own replica             quorum reads, a leader, or repair on read
 *     the network was whole for long enough                   slow timers and backoff (repair-time.ts)
 *     the peer had stopped receiving old writes               working through a long queue of retries
 */
import {
  completedBefore,
  exchangeOf,
  formatValue,
  getOrAdd,
  groupBy,
  isWrite,
  perRun,
  type Run,
  type TransactionAccess,
} from "@gossip-glomers/checkers";
import type { Nanoseconds, SendEvent } from "@gossip-glomers/history";
import { isBetweenNodes, Journal } from "../evidence/journal.ts";
import { mayHaveReceived } from "../evidence/possible-receipts.ts";
import { listServiceCalls } from "../evidence/service-calls.ts";
import { ValueFlow } from "../evidence/value-flow.ts";
import type { WrittenValue } from "../evidence/written-values.ts";
import { buildCase } from "../finding/build-case.ts";
import { buildFindings, type FindingCase, type LazyCase } from "../finding/build-findings.ts";
import { cause } from "../finding/cause.ts";
import type { Finding } from "../finding.ts";
import { allFaultSteps, hasKills } from "../steps/fault-steps.ts";
import type { Claim } from "../wording/claim.ts";
import { phrase } from "../wording/phrase.ts";
import type { TransactionContext } from "./context.ts";
import { listQuietPeriods, type QuietPeriod } from "./quiet-periods.ts";
import { estimateRepairTime, MIN_REPAIR_TIME_NS } from "./repair-time.ts";
import { listReplicatedWrites } from "./replicated-writes.ts";
import { listCauseSteps, listTransactionSteps } from "./steps.ts";

/** A write that a client sent, whether or not its transaction committed. */
interface ClientWrite extends TransactionAccess {
  readonly request: SendEvent;
  readonly written: WrittenValue;
}

/** The first and the last message with one write to one node, of those that were not delivered. */
interface FailedAttempts {
  readonly first: SendEvent;
  readonly last: SendEvent;
}

/** A quiet period in which nodes could repair earlier losses, and what they did in it. */
interface RepairWindow extends QuietPeriod {
  /** The nodes that served their reads from their own replica. */
  readonly localReaders: ReadonlySet<string>;
  /** For each node that got a write from before `start` afterwards, when that last happened. */
  readonly lastRepairTimes: ReadonlyMap<string, Nanoseconds>;
}

interface AbandonedWrite {
  readonly write: ClientWrite;
  readonly lastAttempt: SendEvent;
  readonly window: RepairWindow;
}

/** Returns one warning, with one case for each key. */
export function warnOfAbandonedWrites(context: TransactionContext): readonly Finding[] {
  const { run } = context;
  if (context.isList || run.drops.size === 0) return [];
  // A restarted node may have forgotten what it received, and a service may hold the data for the nodes.
  if (hasKills(run) || listServiceCalls(run).length > 0) return [];
  // A run that ends too soon after its partition is spared the search through the messages.
  const periods = listPeriodsAfterLosses(context);
  if (periods.length === 0) return [];
  // If a node returned a value that no known message had brought it, any write may have taken that way.
  if (!ValueFlow.of(run).isProtocolUnderstood) return [];

  const writes = listClientWrites(context);
  const windows = periods.map((period) => surveyWindow(context, period, writes));
  const cases: LazyCase[] = [];
  for (const writesToKey of groupBy(writes, ({ step }) => step.keyIdentity).values()) {
    const abandoned = findAbandonedWrite(run, writesToKey, windows);
    if (abandoned !== undefined) cases.push(() => explainAbandonedWrite(context, abandoned));
  }
  return buildFindings(run, "diverged-replicas", "warning", cases);
}

/** @param writesToKey in the order of their requests */
function findAbandonedWrite(
  run: Run,
  writesToKey: readonly ClientWrite[],
  windows: readonly RepairWindow[],
): AbandonedWrite | undefined {
  // If clients wrote to the key after a window began, that write may still be on its way.
  const laterWindows = windows.filter(({ start }) => writesToKey.every(({ request }) => request.at < start));
  if (laterWindows.length === 0) return undefined;

  // Only the last write at each node has to be resent.
  const lastWriteByNode = new Map(writesToKey.map((write) => [write.request.dest, write]));
  for (const write of lastWriteByNode.values()) {
    if (write.transaction.status !== "ok") continue;
    for (const [peer, attempts] of indexFailedAttempts(run).get(write.written) ?? []) {
      const window = laterWindows.find((candidate) => isRepairOverdue(run, attempts, candidate));
      if (window === undefined || mayAgree(run, write, peer, writesToKey)) continue;
      return { write, lastAttempt: attempts.last, window };
    }
  }
  return undefined;
}

function isRepairOverdue(run: Run, { first, last }: FailedAttempts, window: RepairWindow): boolean {
  const peer = last.dest;
  if (!window.localReaders.has(peer)) return false;
  // The last attempt was not dropped if it was still in flight when the run ended.
  const droppedAt = run.drops.get(last.id)?.at;
  if (droppedAt === undefined || droppedAt > window.start) return false;

  // As long as old writes keep arriving, this one may be next. So the wait begins again with each of them.
  const waitingSince = window.lastRepairTimes.get(peer) ?? window.start;
  return waitingSince + estimateRepairTime(run, window, first.at) <= window.end;
}

/**
 * Whether the peer and the node that confirmed `write` may both have that write, or one that could replace
 * it.
 *
 * How they resolve conflicts is unknown. So only a write that the same node had completed before cannot win.
 */
function mayAgree(run: Run, write: ClientWrite, peer: string, writesToKey: readonly ClientWrite[]): boolean {
  const origin = write.request.dest;
  for (const { transaction, request, written } of writesToKey) {
    const isOlder = request.dest === origin && completedBefore(transaction, write.transaction);
    if (isOlder) continue;
    const writtenAt = Journal.of(run).sendPosition(request);
    if ([peer, origin].every((node) => mayHaveReceived(run, node, written, writtenAt))) return true;
  }
  return false;
}

/**
 * The quiet periods that follow a lost message and are long enough. They end with the clients' last reply.
 */
function listPeriodsAfterLosses({ run, transactions }: TransactionContext): readonly QuietPeriod[] {
  const [firstDrop] = run.drops.values();
  const lastCommit = transactions.findLast(({ status }) => status === "ok");
  if (firstDrop === undefined || lastCommit === undefined) return [];
  return listQuietPeriods(run)
    .map((period) => ({ ...period, end: Math.min(period.end, lastCommit.completion.time) }))
    .filter(({ start, end }) => start >= firstDrop.at && end - start >= MIN_REPAIR_TIME_NS);
}

function listClientWrites({ run, transactions }: TransactionContext): readonly ClientWrite[] {
  const { writtenValues } = ValueFlow.of(run);
  const writes: ClientWrite[] = [];
  for (const transaction of transactions) {
    const { request } = exchangeOf(run, transaction.completion.index);
    if (request === undefined) continue;
    for (const step of transaction.requestedSteps.filter(isWrite)) {
      const written = writtenValues.find(step.value, String(step.key));
      if (written !== undefined) writes.push({ transaction, step, request, written });
    }
  }
  return writes;
}

/** Indexes the undelivered messages between nodes by the value that they carried, then by their receiver. */
const indexFailedAttempts = perRun((run) => {
  const flow = ValueFlow.of(run);
  const attemptsByValue = new Map<WrittenValue, Map<string, FailedAttempts>>();
  for (const message of run.messages.values()) {
    if (!isBetweenNodes(message) || run.deliveries.has(message.id)) continue;
    for (const value of flow.carriedBy(message)) {
      const attemptsByPeer = getOrAdd(attemptsByValue, value, () => new Map<string, FailedAttempts>());
      const first = attemptsByPeer.get(message.dest)?.first ?? message;
      attemptsByPeer.set(message.dest, { first, last: message });
    }
  }
  return attemptsByValue;
});

function surveyWindow(
  context: TransactionContext,
  period: QuietPeriod,
  writes: readonly ClientWrite[],
): RepairWindow {
  const flow = ValueFlow.of(context.run);
  const earlierWrites = new Set(
    writes.filter(({ request }) => request.at < period.start).map(({ written }) => written),
  );
  const lastRepairTimes = new Map<string, Nanoseconds>();
  for (const node of flow.nodes) {
    const firstReceipts = flow.firstReceiptsAt(node);
    for (const { message, position, values } of flow.receiptsAt(node)) {
      const receivedAt = flow.journal.timeAt(position);
      if (receivedAt <= period.start) continue;
      const isRepair = (written: WrittenValue) =>
        earlierWrites.has(written) && firstReceipts.get(written)?.position === position;
      // The first test is implied by the second, but is much cheaper.
      if (values.some(isRepair) && listReplicatedWrites(flow, message).some(isRepair)) {
        lastRepairTimes.set(node, receivedAt);
      }
    }
  }
  return { ...period, lastRepairTimes, localReaders: findLocalReaders(context, period) };
}

/**
 * Even a node that repairs on read answers alone during a partition, or after a timeout. So only reads in the
 * period count, and most of them must be local.
 */
function findLocalReaders(context: TransactionContext, { start, end }: QuietPeriod): ReadonlySet<string> {
  const { run } = context;
  const localSurplusByNode = new Map<string, number>();
  for (const { transaction, ownWrite } of context.listReads()) {
    const { request, reply } = exchangeOf(run, transaction.completion.index);
    if (ownWrite !== undefined || request === undefined || reply === undefined) continue;
    if (request.at <= start || reply.at > end) continue;
    const vote = wasAnsweredAlone(run, request, reply) ? 1 : -1;
    localSurplusByNode.set(request.dest, (localSurplusByNode.get(request.dest) ?? 0) + vote);
  }
  return new Set([...localSurplusByNode].filter(([, surplus]) => surplus > 0).map(([node]) => node));
}

/** Whether the node that was asked replied before it had received anything from a peer. */
function wasAnsweredAlone(run: Run, request: SendEvent, reply: SendEvent): boolean {
  if (reply.src !== request.dest) return false;
  const journal = Journal.of(run);
  const meanwhile = journal.deliveriesBetween(
    request.dest,
    journal.arrivalPosition(request),
    journal.sendPosition(reply),
  );
  return !meanwhile.some(({ message }) => isBetweenNodes(message));
}

function explainAbandonedWrite(context: TransactionContext, abandoned: AbandonedWrite): FindingCase {
  const { write, lastAttempt, window } = abandoned;
  const { transaction, step, request } = write;
  const origin = request.dest;
  const peer = lastAttempt.dest;
  const keyAndValue = { key: formatValue(step.key), value: formatValue(step.value) };
  const loss = cause({
    kind: "txn-write-lost",
    node: lastAttempt.src,
    to: peer,
    ...keyAndValue,
    messages: [lastAttempt.id],
  });
  const notResent: Claim = {
    kind: "txn-write-not-resent",
    ...keyAndValue,
    since: window.start,
    quietTime: window.end - window.start,
    messages: [request.id, lastAttempt.id],
  };
  const faults = allFaultSteps(context.run);
  const cut = faults.findLast(({ at }) => at <= lastAttempt.at);
  return buildCase({
    headline: {
      kind: "txn-write-never-received",
      node: peer,
      origin,
      ...keyAndValue,
      messages: [request.id],
    },
    claims: [...loss.claims, notResent],
    advice: phrase("advice-resend-after-loss"),
    steps: [
      ...listCauseSteps(context, loss),
      ...listTransactionSteps(context, transaction, new Set([step.keyIdentity])),
      // After random loss, neither of these exists.
      ...(cut?.role === "cut" ? [cut] : []),
      ...faults.filter(({ at }) => at === window.start),
    ],
    at: lastAttempt.at,
    node: lastAttempt.src,
    operations: [transaction.completion.index],
  });
}
