/**
 * Finds deadlocks and blocked handlers at the end of a run, from the pending waits that the runner's
 * `waits.py` reports. A deadlock is a cycle in the wait-for graph (Holt, "Some Deadlock Properties of
 * Computer Systems", 1972), or a lock whose holder has ended.
 */

import { MIN_WAIT_NS } from "@gossip-glomers/host/process/instrumentation";
import { toLineKey } from "@gossip-glomers/host/record/drafts";
import type { BlockedHandler, Deadlock, LockCall, LockWait, ThreadWait } from "@gossip-glomers/trace";

/**
 * How a lock will be released. `block`: the holder leaves a `with` block. `call`: the holder calls `release`.
 * `anyone`: any thread or task may release it.
 */
export const RELEASES = ["block", "call", "anyone"] as const;

export interface Hold {
  readonly lock: LockCall;
  readonly release: (typeof RELEASES)[number];
  readonly hasEnded: boolean;
  /** The name that the waiter's source line uses for the lock. */
  readonly awaitedAs: string;
}

/** A thread or task that is blocked in user code. */
export interface Waiter {
  readonly strand: number;
  /** The message being handled, if any. */
  readonly message: number | null;
  readonly wait: ThreadWait;
  /** If the wait is for a lock, describes the lock's holder. */
  hold?: Hold;
}

export function findDeadlocks(waiters: readonly Waiter[]): Deadlock[] {
  const edges = new Map<number, LockWait>();
  const deadlocks: Deadlock[] = [];
  for (const { strand, message, wait, hold } of waiters) {
    if (hold === undefined || !isCertain(wait, hold)) continue;
    const { age, source, unit } = wait;
    const waiter = {
      mutex: hold.awaitedAs,
      isRead: false,
      goroutine: strand,
      message,
      age,
      source,
      ...(unit && { unit }),
    };
    const edge = { waiter, blocker: hold.lock, isQueued: false };
    if (hold.hasEnded) deadlocks.push({ fault: "deadlock", cause: "leak", waits: [edge] });
    else edges.set(strand, edge);
  }
  // Visit the newest waits first, so that each cycle starts with the wait that closed it.
  for (const edge of [...edges.values()].sort((a, b) => a.waiter.age - b.waiter.age)) {
    const waits = findCycle(edge, edges);
    if (waits !== null) deadlocks.push({ fault: "deadlock", cause: "cycle", waits });
  }
  const toKey = ({ waits }: Deadlock): string =>
    `${waits.map(({ blocker }) => toLineKey(blocker.source)).sort()}`;
  return [...Map.groupBy(deadlocks, toKey).values()].flatMap((same) => same.slice(0, 1));
}

/**
 * Whether a wait can count towards a deadlock. If a thread waits for a lock held by a `with` block, the wait
 * counts immediately, because the thread has no way out.
 *
 * Other waits may still end, so they count only once they outlast the client timeout. For example, a waiting
 * task can be cancelled. A lock can also be released by a different thread, as in a readers-writer lock.
 */
function isCertain({ unit, age }: ThreadWait, { release, hasEnded }: Hold): boolean {
  // If the holder ended inside a `with` block, the block must be in a generator. Other code may still resume
  // the generator and release the lock.
  if (release === "anyone" || (release === "block" && hasEnded)) return false;
  return (release === "block" && unit === "thread") || age >= MIN_WAIT_NS;
}

function findCycle(first: LockWait, edges: ReadonlyMap<number, LockWait>): LockWait[] | null {
  const path: LockWait[] = [];
  let edge: LockWait | undefined = first;
  while (edge !== undefined && !path.includes(edge)) {
    path.push(edge);
    edge = edges.get(edge.blocker.goroutine);
  }
  return edge === first ? path : null;
}

/**
 * Returns one fault per blocked line. The fault may be harmless, because the handler may already have
 * replied. The diagnostics package decides that later.
 */
export function findBlockedHandlers(waiters: readonly Waiter[]): BlockedHandler[] {
  const blocked = waiters.filter(isBlocked).sort((a, b) => b.wait.age - a.wait.age);
  const faults: BlockedHandler[] = [];
  for (const group of Map.groupBy(blocked, ({ wait }) => toLineKey(wait.source)).values()) {
    const [oldest] = group;
    if (oldest === undefined) continue;
    faults.push({
      fault: "blocked-handler",
      handlers: group.map(({ message, wait }) => ({ message, age: wait.age })),
      wait: oldest.wait,
      holder: oldest.hold === undefined ? null : describeHolder(oldest.hold, waiters),
    });
  }
  return faults;
}

function isBlocked({ message, wait, hold }: Waiter): boolean {
  if (wait.age < MIN_WAIT_NS) return false;
  // If the lock changed hands recently, its queue is still moving, so the waiter is not stuck.
  if (hold !== undefined && hold.lock.age < MIN_WAIT_NS) return false;
  // A thread or task that is not handling a message may just be idle. It counts as blocked only if it awaits
  // a reply, or a lock held by a `with` block.
  return message !== null || wait.on === "call" || hold?.release === "block";
}

function describeHolder({ lock, hasEnded }: Hold, waiters: readonly Waiter[]): BlockedHandler["holder"] {
  return { lock, hasEnded, wait: waiters.find(({ strand }) => strand === lock.goroutine)?.wait ?? null };
}
