/** Proofs of the claims about counters. */
import { isDeepStrictEqual } from "node:util";
import type { COUNTER_CLAIMS } from "../../src/counter/claims.ts";
import type { ClaimOf } from "../../src/wording/claim.ts";
import { wasKilledAt } from "./kills.ts";
import type { ProofsOf } from "./proof.ts";
import {
  type CompletedCall,
  listCalls,
  listRawReads,
  listSuccessiveReads,
  type ReadPair,
} from "./raw-reads.ts";
import {
  cachePerTrace,
  hasType,
  isClient,
  listCompletions,
  NEVER,
  type RawMessage,
  type RawTrace,
  toJson,
  wasDelivered,
  wasSentBefore,
} from "./raw-trace.ts";

function sum(numbers: readonly number[]): number {
  return numbers.reduce((total, number) => total + number, 0);
}

function sumDeltas(adds: readonly RawMessage[]): number {
  return sum(adds.map(({ body }) => body.delta));
}

/** The outcome of each client's request: ok, fail or info. */
const indexOutcomes = cachePerTrace(
  (raw) => new Map(listCompletions(raw).map(({ request, op }) => [request, op.type])),
);

/** The adds that reached a node, and did not fail. */
const listAdds = cachePerTrace((raw): readonly RawMessage[] =>
  raw.messages.filter((message) => {
    const isAdd = isClient(message.src) && message.body.type === "add";
    return isAdd && wasDelivered(message) && indexOutcomes(raw).get(message.id) !== "fail";
  }),
);

function listAddsAt(raw: RawTrace, node: string): readonly RawMessage[] {
  return listAdds(raw).filter(({ dest }) => dest === node);
}

/** The adds that a read may count. Those that were acknowledged before it began are due. */
function listAddsBefore(raw: RawTrace, read: CompletedCall) {
  return listCalls(raw)
    .filter(({ f, type, invokedAt }) => f === "add" && type !== "fail" && invokedAt < read.completedAt)
    .map(({ value, type, completedAt }) => ({
      delta: Number(value),
      isDue: type === "ok" && completedAt < read.invokedAt,
    }));
}

function listFinalReads(raw: RawTrace) {
  return listCompletions(raw).filter(({ op }) => op.f === "read" && op.type === "ok" && op.final === true);
}

function isFinalTotal(raw: RawTrace, total: number): boolean {
  return listFinalReads(raw).some(({ op }) => Number(op.value) === total);
}

function hasSucceeded(raw: RawTrace, request: RawMessage): boolean {
  return raw.replyTo(request)?.body.type === `${request.body.type}_ok`;
}

/** A successful write or cas of an integer, and by how much it changed its key. */
interface AppliedUpdate {
  readonly node: string;
  readonly delta: number;
}

/** Replays a service's updates, except those of keys that nobody reads. */
function listAppliedUpdates(raw: RawTrace, service: string): AppliedUpdate[] {
  const requests = raw
    .to(service)
    .filter((request) => hasSucceeded(raw, request))
    .sort((a, b) => (raw.replyTo(a)?.sendPosition ?? NEVER) - (raw.replyTo(b)?.sendPosition ?? NEVER));
  const readKeys = new Set(
    requests.filter(({ body }) => body.type === "read").map(({ body }) => toJson(body.key)),
  );
  const numberByKey = new Map<string, number>();
  const updates: AppliedUpdate[] = [];
  for (const { src, body } of requests) {
    const key = toJson(body.key);
    const after = body.type === "cas" ? body.to : body.value;
    if (!Number.isInteger(after) || !readKeys.has(key)) continue;
    const before = body.type === "cas" ? body.from : numberByKey.get(key);
    updates.push({ node: src, delta: after - (before ?? 0) });
    numberByKey.set(key, after);
  }
  return updates;
}

function sumStoredBy(raw: RawTrace, node: string, service: string): number {
  return sum(listAppliedUpdates(raw, service).map((update) => (update.node === node ? update.delta : 0)));
}

export const COUNTER_PROOFS: ProofsOf<typeof COUNTER_CLAIMS> = {
  "wrong-total": ({ nodes, readCount, total, min, max }, raw) => {
    const reads = listFinalReads(raw).filter(({ op }) => String(op.value) === total);
    // An add of unknown outcome may count or not, which widens the range of valid totals.
    let lowest = 0;
    let highest = 0;
    for (const { op } of listCompletions(raw)) {
      if (op.f !== "add" || op.type === "fail") continue;
      const delta = Number(op.value);
      lowest += op.type === "ok" ? delta : Math.min(delta, 0);
      highest += op.type === "ok" ? delta : Math.max(delta, 0);
    }
    const readers = reads.map(({ node }) => node);
    const areReadersRight = reads.length === readCount && isDeepStrictEqual(readers, nodes);
    return areReadersRight && min === lowest && max === highest;
  },

  "impossible-total": ({ node, total, min, max }, raw) =>
    listRawReads(raw).some((read) => {
      if ((read.node ?? null) !== node || String(read.value) !== total) return false;
      let sums = [0];
      for (const { delta } of listAddsBefore(raw, read))
        sums = [...new Set([...sums, ...sums.map((s) => s + delta)])];
      return !sums.includes(Number(total)) && min === Math.min(...sums) && max === Math.max(...sums);
    }),

  "stale-total": ({ node, total, min, max }, raw) =>
    listRawReads(raw).some((read) => {
      if ((read.node ?? null) !== node || String(read.value) !== total) return false;
      const adds = listAddsBefore(raw, read);
      const lowest = sum(adds.map(({ delta, isDue }) => (isDue ? delta : Math.min(delta, 0))));
      const highest = sum(adds.map(({ delta, isDue }) => (isDue ? delta : Math.max(delta, 0))));
      return min === lowest && max === highest && (Number(total) < min || Number(total) > max);
    }),

  "total-fell": ({ node, from, to }, raw) => {
    const isFall = ([earlier, later]: ReadPair) =>
      String(earlier.value) === from && String(later.value) === to;
    const hasDecrements = listAdds(raw).some(({ body }) => body.delta < 0);
    return Number(to) < Number(from) && !hasDecrements && listSuccessiveReads(raw, node).some(isFall);
  },

  "last-read-failed": ({ node }, raw) => {
    const last = listCompletions(raw).findLast((event) => event.node === node);
    return last?.op.f === "read" && last.op.type !== "ok";
  },

  "total-of-positive-adds": ({ total }, raw) =>
    isFinalTotal(raw, total) && total === sumDeltas(listAdds(raw).filter(({ body }) => body.delta > 0)),

  "total-of-own-adds": ({ node, total }, raw) =>
    raw.nodes.includes(node) && isFinalTotal(raw, total) && total === sumDeltas(listAddsAt(raw, node)),

  "killed-after-adds": (claim, raw) => {
    const earlierAdds = listAddsAt(raw, claim.node).filter(
      ({ arrivalPosition }) => raw.timeAt(arrivalPosition) < claim.at,
    );
    return wasKilledAt(raw, claim.node, claim.at) && sumDeltas(earlierAdds) === claim.sum;
  },

  "adds-overlapped": (claim, raw) => {
    const { earlier, later } = raw.cited(claim, "earlier", "later");
    const adds = listAddsAt(raw, claim.node);
    if (!adds.includes(earlier) || !adds.includes(later)) return false;
    const wasEarlierOpen = !wasSentBefore(raw.replyTo(earlier), later.arrivalPosition);
    return earlier.arrivalPosition < later.arrivalPosition && wasEarlierOpen;
  },

  "deltas-lost": proveDeltasLost,

  "stored-sum-differs": ({ node, service, addedSum, storedSum }, raw) => {
    const usesService = raw.to(service).some(({ src }) => src === node);
    const isAddedSumRight = sumDeltas(listAddsAt(raw, node)) === addedSum;
    return usesService && isAddedSumRight && sumStoredBy(raw, node, service) === storedSum;
  },
};

function proveDeltasLost({ type, field, to, sum: lostSum }: ClaimOf<"deltas-lost">, raw: RawTrace): boolean {
  const lost = raw.to(to).filter((message) => hasType(message, type) && !wasDelivered(message));
  const acknowledged = listAdds(raw).filter((add) => hasSucceeded(raw, add));
  const isWhatIsMissing = isFinalTotal(raw, sumDeltas(acknowledged) - lostSum);
  return sum(lost.map(({ body }) => body[field])) === lostSum && isWhatIsMissing;
}
