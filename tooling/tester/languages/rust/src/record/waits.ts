/**
 * Decides which of the threads still waiting at the end of a run are blocked, rather than just idle.
 *
 * A futex has no owner, so we cannot build a wait-for graph or prove a deadlock. The results only explain
 * unanswered requests, and do not fail the run.
 */

import { MIN_WAIT_NS } from "@gossip-glomers/host/process/instrumentation";
import { toLineKey } from "@gossip-glomers/host/record/drafts";
import type { BlockedHandler, Nanoseconds, ThreadWait } from "@gossip-glomers/trace";
import type { Call } from "./frames.ts";
import type { ThreadSummary } from "./threads.ts";

export interface Waiter extends ThreadSummary {
  readonly call: Call;
  /** Whether a timer may still end the wait. */
  readonly hasDeadline: boolean;
}

/**
 * Blocking functions in std, parking_lot and crossbeam. The first matching entry wins, so that a channel's
 * internal lock is not mistaken for the user's.
 */
const WAITING_FUNCTIONS: readonly (readonly [ThreadWait["on"], RegExp])[] = [
  ["receive", /\b(mpmc|mpsc|crossbeam_channel)\b.*::recv\b/],
  ["send", /\b(mpmc|mpsc|crossbeam_channel)\b.*::send\b/],
  ["mutex", /\b(lock|read|write)_contended\b|\bparking_lot::raw_(mutex|rwlock)\b/],
];

/** Returns one fault per blocked line. Diagnostics decide whether a request was affected. */
export function findBlockedThreads(waiters: readonly Waiter[], now: Nanoseconds): BlockedHandler[] {
  const measure = ({ since }: Waiter): Nanoseconds => Math.floor(now) - Math.floor(since);
  const idleFunctions = new Set(waiters.filter(mayWaitForWork).map(({ call }) => call.caller));
  const blocked = waiters.filter((waiter) => {
    if (waiter.hasDeadline || mayWaitForWork(waiter)) return false;
    // Ignore idle pool workers sharing a `Mutex<Receiver>`: one waits for work, and the rest wait for the
    // mutex.
    return classify(waiter) !== "mutex" || !idleFunctions.has(waiter.call.caller);
  });
  // If any wait is long, report the short waits too. The wait that completes a deadlock is the most recent,
  // so it may be short.
  if (blocked.every((waiter) => measure(waiter) < MIN_WAIT_NS)) return [];
  const oldestFirst = blocked.toSorted((a, b) => a.since - b.since);
  const groups = [...Map.groupBy(oldestFirst, ({ call }) => toLineKey(call.source)).values()];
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

/**
 * Sorts source lines by their number of waiting threads, fewest first. A deadlocked thread holds a lock, so
 * no other thread reaches its line. If many threads wait at one line, they are just queued behind the
 * deadlock.
 */
function compareLines(a: readonly Waiter[], b: readonly Waiter[]): number {
  return a.length - b.length;
}

function classify({ call }: Waiter): ThreadWait["on"] | undefined {
  return WAITING_FUNCTIONS.find(([, name]) => call.callees.some((callee) => name.test(callee)))?.[0];
}

function mayWaitForWork(waiter: Waiter): boolean {
  const kind = classify(waiter);
  // A thread that waits to receive from a channel is normally idle. The exceptions are the stdin reader and a
  // handler that awaits a reply.
  return kind === "receive" ? !waiter.isReader && !waiter.isInCall : kind === undefined;
}
