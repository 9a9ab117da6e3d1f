/** Metrics for our own targets, which Maelstrom does not report. They are derived from history and trace. */
import { checkRwRegister } from "@gossip-glomers/checkers";
import {
  type Datum,
  findPartitions,
  isExactRecord,
  type Nanoseconds,
  type Operation,
  type Run,
} from "@gossip-glomers/trace";
import { type DerivedMetricName, lookup } from "./metrics.ts";

/** Returns null if the metric does not apply to the run, for example because it had no partition. */
type Measure = (run: Run, nodes: readonly string[]) => number | null;

const MEASURES: { readonly [name in DerivedMetricName]: Measure } = {
  "max side latency": measureMaxSideLatency,
  "failed sends while cut": countFailedSendsInPartitions,
  "unstored adds": countUnstoredAdds,
  "anomalies vs. causal": countCausalAnomalyTypes,
};

/** Computes only the `wanted` metrics, because some are expensive. */
export function deriveMetrics(
  run: Run,
  nodes: readonly string[],
  wanted: ReadonlySet<DerivedMetricName>,
): ReadonlyMap<DerivedMetricName, number | null> {
  return new Map([...wanted].map((name) => [name, MEASURES[name](run, nodes)]));
}

interface CompletedOperation {
  readonly invokedAt: Nanoseconds;
  /** The node that handled the operation, if the trace records it. */
  readonly node: string | undefined;
  readonly completion: Operation;
}

function listCompleted(run: Run, f: string): readonly CompletedOperation[] {
  const invocationTimes = new Map<Operation["process"], Nanoseconds>();
  const completed: CompletedOperation[] = [];
  for (const op of run.history) {
    if (op.f !== f) continue;
    if (op.type === "invoke") {
      invocationTimes.set(op.process, op.time);
      continue;
    }
    completed.push({
      invokedAt: invocationTimes.get(op.process) ?? op.time,
      node: run.operationEvents.get(op.index)?.node,
      completion: op,
    });
  }
  return completed;
}

interface SetRead {
  readonly invokedAt: Nanoseconds;
  readonly completedAt: Nanoseconds;
  readonly node: string;
  readonly values: ReadonlySet<Datum>;
}

/** Returns the successful reads, in the order of their invocations. */
function listSetReads(run: Run): readonly SetRead[] {
  const reads: SetRead[] = [];
  for (const { invokedAt, node = "", completion } of listCompleted(run, "read")) {
    if (completion.type !== "ok" || !Array.isArray(completion.value)) continue;
    reads.push({ invokedAt, completedAt: completion.time, node, values: new Set(completion.value) });
  }
  return reads.sort((a, b) => a.invokedAt - b.invokedAt);
}

/** After a partition starts, each side gets this much time to choose a new hub. */
const FAILOVER_GRACE_NS: Nanoseconds = 2e9;

/**
 * Measures the longest time, in milliseconds, that a broadcast value took to spread on its side of a partition.
 *
 * Maelstrom's stable latency (MAELSTROM.md section 12) includes the time that the other side waits for the
 * heal. This metric considers only reads on the same side, before the heal. It measures from a value's
 * acknowledgement to the invocation of the last read that misses the value. Time within `FAILOVER_GRACE_NS`
 * does not count.
 */
export function measureMaxSideLatency(run: Run, nodes: readonly string[]): number | null {
  const reads = listSetReads(run);
  const broadcasts = listCompleted(run, "broadcast").filter(({ completion }) => completion.type === "ok");
  let maxMs: number | null = null;
  for (const { from, to, sides } of findPartitions(run, nodes)) {
    const graceEnd = from + FAILOVER_GRACE_NS;
    if (graceEnd >= to) continue;
    for (const side of sides) {
      if (side.size < 2) continue;
      const sideReads = reads.filter(
        (read) => side.has(read.node) && read.invokedAt >= from && read.completedAt <= to,
      );
      for (const { node = "", completion } of broadcasts) {
        if (!side.has(node) || completion.time < from || completion.time > to) continue;
        const start = Math.max(completion.time, graceEnd);
        const lastMiss = sideReads.findLast(
          (read) => read.invokedAt > start && !read.values.has(completion.value),
        );
        const latencyMs = lastMiss === undefined ? 0 : (lastMiss.invokedAt - start) / 1e6;
        maxMs = Math.max(maxMs ?? 0, latencyMs);
      }
    }
  }
  return maxMs;
}

/**
 * Ignore sends invoked this close to a heal, because their acknowledgement may legitimately come after the
 * heal.
 */
const HEAL_MARGIN_NS: Nanoseconds = 1e9;

/**
 * Counts the sends that were invoked during a partition and not acknowledged before it healed. Returns null
 * if some node received no send during a partition, because that node's side is then untested.
 */
export function countFailedSendsInPartitions(run: Run, nodes: readonly string[]): number | null {
  const partitions = findPartitions(run, nodes);
  const testedNodes = new Set<string>();
  let failed = 0;
  for (const { invokedAt, node, completion } of listCompleted(run, "send")) {
    const partition = partitions.find(
      ({ from, to }) => invokedAt >= from && invokedAt <= to - HEAL_MARGIN_NS,
    );
    if (partition === undefined) continue;
    if (node !== undefined) testedNodes.add(node);
    if (completion.type !== "ok" || completion.time > partition.to) failed += 1;
  }
  return testedNodes.size < nodes.length ? null : failed;
}

/**
 * Counts the adds that a node acknowledged before storing them in seq-kv.
 *
 * To store an add, any implementation must send seq-kv a write or a cas after the add arrives. The node must
 * then receive a successful reply. A reply to a later request also counts, because a read can confirm a write
 * whose reply was lost. These conditions do not prove that the write included the add. The final reads check
 * that.
 */
export function countUnstoredAdds(run: Run): number {
  const { writes, replies } = collectSeqKvTraffic(run);
  let unstored = 0;
  for (const { op, node, request, reply } of run.operationEvents.values()) {
    // Adding 0 needs no write.
    if (op.type !== "ok" || op.f !== "add" || op.value === 0) continue;
    if (request === undefined || reply === undefined) continue;
    const arrivedAt = run.deliveries.get(request);
    const acknowledgedAt = run.messages.get(reply)?.at;
    if (arrivedAt === undefined || acknowledgedAt === undefined) continue;

    const firstWrite = writes.find((write) => write.node === node && write.sentAt >= arrivedAt);
    const isConfirmed =
      firstWrite !== undefined &&
      replies.some(
        (confirmation) =>
          confirmation.node === node &&
          confirmation.requestSentAt >= firstWrite.sentAt &&
          confirmation.receivedAt <= acknowledgedAt,
      );
    if (!isConfirmed) unstored += 1;
  }
  return unstored;
}

interface SeqKvTraffic {
  /** The write and cas requests. */
  readonly writes: { readonly node: string; readonly sentAt: Nanoseconds }[];
  /** The successful replies that nodes received from seq-kv, for any request type. */
  readonly replies: {
    readonly node: string;
    readonly requestSentAt: Nanoseconds;
    readonly receivedAt: Nanoseconds;
  }[];
}

function collectSeqKvTraffic(run: Run): SeqKvTraffic {
  const traffic: SeqKvTraffic = { writes: [], replies: [] };
  const requestTimes = new Map<string, Nanoseconds>();
  for (const { id, src, dest, body, at } of run.messages.values()) {
    const { type, msg_id, in_reply_to } = isExactRecord(body) ? body : {};
    if (dest === "seq-kv") {
      requestTimes.set(`${src} ${msg_id}`, at);
      if (type === "write" || type === "cas") traffic.writes.push({ node: src, sentAt: at });
    } else if (src === "seq-kv" && type !== "error") {
      const requestSentAt = requestTimes.get(`${dest} ${in_reply_to}`);
      const receivedAt = run.deliveries.get(id);
      if (requestSentAt === undefined || receivedAt === undefined) continue;
      traffic.replies.push({ node: dest, requestSentAt, receivedAt });
    }
  }
  return traffic;
}

/**
 * Counts the anomaly types that violate the read atomic or causal model. Returns null if the check is
 * inconclusive.
 *
 * These are the strongest models that a totally available system can provide (Bailis et al., "Highly Available
 * Transactions", VLDB 2013). The causal model is that of Cerone, Bernardi and Gotsman 2015.
 */
export function countCausalAnomalyTypes(run: Run): number | null {
  const consistencyModels = ["causal", "read-atomic"];
  const { valid, result } = checkRwRegister(run, { consistencyModels });
  if (valid === "unknown") return null;
  if (valid) return 0;
  const types = lookup(result, ["anomaly-types"]);
  // An invalid history must never count as 0, even if the result lists no type.
  return Math.max(1, Array.isArray(types) ? types.length : 0);
}
