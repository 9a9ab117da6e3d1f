/**
 * Detects nodes that need a service for their transactions. Partitions never cut off a service, so these
 * nodes pass the official availability check. However, they are not totally available (Bailis et al., "Highly
 * Available Transactions", 2013).
 *
 *     c1 → n0       txn
 *     n0 → seq-kv   cas
 *     seq-kv → n0   cas_ok
 *     n0 → c1       txn_ok
 *
 * One such sequence may be a coincidence. If a node saves its state in the background, some transactions
 * overlap with a service call. So we require the sequence in every writing transaction.
 */
import {
  bodyField,
  clientRequests,
  isExactList,
  isService,
  Journal,
  type Run,
  type SendEvent,
  type TraceHeader,
  typeOf,
} from "@gossip-glomers/history";

/** With fewer transactions than this, all of them might overlap with service calls by coincidence. */
const MIN_TRANSACTION_COUNT = 10;

export interface ServiceDependency {
  /** The first writing transaction's request. The node waited for `serviceReply` before replying. */
  readonly request: SendEvent;
  readonly serviceReply: SendEvent;
  /** The number of acknowledged transactions with a write. */
  readonly count: number;
}

/**
 * Returns a dependency if the nodes waited for a service before acknowledging every transaction with a write.
 * Otherwise returns null.
 */
export function findServiceDependency(run: Run, { clock, options }: TraceHeader): ServiceDependency | null {
  // Skip real-time runs without latency. There, a service may answer before the node replies to its client,
  // even if the node did not wait for the service.
  if (clock !== "virtual" && options.latency === 0) return null;
  // Avoid building the costly journal if no service replied, which is the usual case.
  if (!run.events.some((event) => event.kind === "send" && isService(event.src))) return null;
  const waits: Omit<ServiceDependency, "count">[] = [];
  for (const { request, reply } of clientRequests(run)) {
    if (reply === undefined || typeOf(reply) !== "txn_ok" || !hasWrite(request)) continue;
    const serviceReply = findAwaitedReply(run, request, reply);
    if (serviceReply === undefined) return null;
    waits.push({ request, serviceReply });
  }
  const [first] = waits;
  if (first === undefined || waits.length < MIN_TRANSACTION_COUNT) return null;
  return { ...first, count: waits.length };
}

function hasWrite(request: SendEvent): boolean {
  const steps = bodyField(request, "txn");
  return isExactList(steps) && steps.some((step) => isExactList(step) && step[0] === "w");
}

/**
 * Finds a service call that started and finished while the node was handling `request`. Returns the service's
 * reply.
 */
function findAwaitedReply(run: Run, request: SendEvent, reply: SendEvent): SendEvent | undefined {
  const journal = Journal.of(run);
  const start = journal.arrivalPosition(request);
  for (const { message } of journal.deliveriesBetween(request.dest, start, journal.sendPosition(reply))) {
    const call = isService(message.src) ? journal.requestOf(message) : undefined;
    if (call !== undefined && journal.sendPosition(call) > start) return message;
  }
  return undefined;
}
