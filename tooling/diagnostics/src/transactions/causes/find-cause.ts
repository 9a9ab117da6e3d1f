/**
 * Searches the trace for the cause of an anomaly. The first cause that fits wins.
 *
 * Almost every anomaly contains a *miss*: a read that did not see some write. The search asks why, from the
 * general to the particular:
 *
 * 1. If the data is in a key-value service, did the write get there, and did the read (service.ts)?
 * 2. Otherwise: did one node interleave both transactions, was it restarted, or did replication fail
 *    (replication.ts)?
 *
 * Many anomalies need no cause: the diagram already quotes the messages that the node exchanged for its wrong
 * reply.
 */
import type { Transaction } from "@gossip-glomers/checkers";
import { Journal } from "@gossip-glomers/history";
import { type CauseWithFaults, explainRestart } from "../../causes/restart.ts";
import { findHandling, wereHandledConcurrently } from "../../evidence/handling.ts";
import { listServiceCalls } from "../../evidence/service-calls.ts";
import type { Cause } from "../../finding/cause.ts";
import { phrase } from "../../wording/phrase.ts";
import type { Anomaly, Miss } from "../anomaly.ts";
import type { TransactionContext } from "../context.ts";
import { explainIgnoredOwnWrites } from "./own-writes.ts";
import { explainMissAtReplica } from "./replication.ts";
import { explainMissAtService } from "./service.ts";

export function findCause(context: TransactionContext, anomaly: Anomaly): CauseWithFaults | undefined {
  const { phenomenon, missedWrites = [] } = anomaly;
  if (phenomenon === "internal" || phenomenon === "non-repeatable-read") {
    return explainInternalAnomaly(context, anomaly);
  }
  if (missedWrites.length === 0) return undefined;

  for (const miss of missedWrites) {
    const cause = explainMiss(context, miss);
    if (cause !== undefined) return cause;
  }
  return undefined;
}

/** A read contradicts its own transaction: the node ignores its own writes, or another one intruded. */
function explainInternalAnomaly(context: TransactionContext, anomaly: Anomaly): Cause | undefined {
  if (anomaly.headline.kind === "txn-own-write-missed") {
    const pattern = explainIgnoredOwnWrites(context);
    if (pattern !== undefined) return pattern;
  }
  const [intruder] = anomaly.others;
  return intruder === undefined ? undefined : explainInterleaving(context, anomaly.victim, intruder);
}

function explainMiss(context: TransactionContext, miss: Miss): CauseWithFaults | undefined {
  const { run } = context;
  const { from: reader, to: writer } = miss;
  const reading = findHandling(run, reader.completion);
  const writing = findHandling(run, writer.completion);
  if (reading === null || writing === null) return undefined;
  // A read cannot be blamed for missing a write that no node had received yet.
  const isWriteAfterRead = Journal.of(run).arrivalPosition(writing.request) > reading.handlerReplyPosition;
  if (isWriteAfterRead) return undefined;

  if (listServiceCalls(run).length > 0) return explainMissAtService(context, miss, reading);
  return (
    explainInterleaving(context, reader, writer) ??
    explainRestart(run, reading.node, writer.completion.time, reader.completion.time) ??
    explainMissAtReplica(context, miss, reading)
  );
}

/** One node executed both transactions at the same time. With a service, a cas may make that safe. */
function explainInterleaving(context: TransactionContext, a: Transaction, b: Transaction): Cause | undefined {
  const { run } = context;
  if (a === b || listServiceCalls(run).length > 0) return undefined;
  const node = context.nameNode(a);
  if (node !== context.nameNode(b)) return undefined;
  if (!wereHandledConcurrently(run, a.completion, b.completion)) return undefined;
  return {
    claims: [{ kind: "txn-interleaved", node, messages: context.citeRequests(a, b) }],
    advice: phrase("advice-one-transaction-at-a-time"),
  };
}
