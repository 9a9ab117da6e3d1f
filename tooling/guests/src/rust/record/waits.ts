/**
 * Finds the blocked threads among those that wait at the end of a run.
 *
 * A futex has no owner, so no wait-for graph can be built, and none of this is a proven deadlock. It only explains a
 * request that has no reply, and leaves the run valid.
 */
import { type BlockedHandler, groupBy, type Nanoseconds, type ThreadWait } from "@gossip-glomers/history";
import { MIN_WAIT_NS } from "../../process/instrumentation.ts";
import { toLineKey } from "../../record/drafts.ts";
import type { Call } from "./frames.ts";
import type { ThreadSummary } from "./threads.ts";

export interface Waiter extends ThreadSummary {
  readonly call: Call;
  /** Whether a timer may still end the wait. */
  readonly hasDeadline: boolean;
}

/**
 * The functions of std, parking_lot and crossbeam in which a thread waits. The first that is on the stack counts, so
 * the lock inside a channel is not taken for one of the author's.
 */
const WAITING_FUNCTIONS: readonly (readonly [ThreadWait["on"], RegExp])[] = [
  ["receive", /\b(mpmc|mpsc|crossbeam_channel)\b.*::recv\b/],
  ["send", /\b(mpmc|mpsc|crossbeam_channel)\b.*::send\b/],
  ["mutex", /\b(lock|read|write)_contended\b|\bparking_lot::raw_(mutex|rwlock)\b/],
];

/** Returns one fault for each line. The diagnostics decide whether a request has suffered. */
export function findBlockedThreads(waiters: readonly Waiter[], now: Nanoseconds): BlockedHandler[] {
  const measure = ({ since }: Waiter): Nanoseconds => Math.floor(now) - Math.floor(since);
  const idleFunctions = new Set(waiters.filter(mayWaitForWork).map(({ call }) => call.caller));
  const blocked = waiters.filter((waiter) => {
    if (waiter.hasDeadline || mayWaitForWork(waiter)) return false;
    // The workers of a pool share a `Mutex<Receiver>`. One waits for work, and the others for that one.
    return classify(waiter) !== "mutex" || !idleFunctions.has(waiter.call.caller);
  });
  // Once one wait is long, all are listed. The one that has closed a deadlock is the youngest in it.
  if (blocked.every((waiter) => measure(waiter) < MIN_WAIT_NS)) return [];
  const oldestFirst = blocked.toSorted((a, b) => a.since - b.since);
  const groups = [...groupBy(oldestFirst, ({ call }) => toLineKey(call.source)).values()];
  const faults: BlockedHandler[] = [];
  for (const group of groups.sort(compareLines)) {
    const [oldest] = group;
    const on = oldest && classify(oldest);
    if (oldest === undefined || on === undefined) continue;
    const queued = group.flatMap((waiter) => waiter.queued);
    faults.push({
      fault: "blocked-handler",
      handlers: group.map((waiter) => ({ message: waiter.message, age: measure(waiter) })),
      wait: { unit: "thread", on, callee: "", age: measure(oldest), source: oldest.call.source },
      holder: null,
      ...(queued.length > 0 && { queued }),
    });
  }
  return faults;
}

/** The threads of a deadlock each hold a lock, and so each is alone at its line. Bystanders hold none, and pile up. */
function compareLines(a: readonly Waiter[], b: readonly Waiter[]): number {
  return a.length - b.length;
}

function classify({ call }: Waiter): ThreadWait["on"] | undefined {
  return WAITING_FUNCTIONS.find(([, name]) => call.callees.some((callee) => name.test(callee)))?.[0];
}

function mayWaitForWork(waiter: Waiter): boolean {
  const kind = classify(waiter);
  // The reader's work comes from stdin, and a handler that has sent a request waits for the reply.
  return kind === "receive" ? !waiter.isReader && !waiter.isInCall : kind === undefined;
}
