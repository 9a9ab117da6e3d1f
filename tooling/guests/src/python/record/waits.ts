/**
 * Finds deadlocks and blocked handlers among the waits that a process has at the end of a run. The runner's `waits.py`
 * lists those. A deadlock is a cycle in the wait-for graph (Holt, "Some Deadlock Properties of Computer Systems", 1972),
 * or a lock whose holder has ended.
 */
import {
  type BlockedHandler,
  type Deadlock,
  groupBy,
  type LockCall,
  type LockWait,
  type ThreadWait,
} from "@gossip-glomers/history";
import { MIN_WAIT_NS } from "../../process/instrumentation.ts";
import { toLineKey } from "../../record/drafts.ts";

/** Who will release a lock: its holder, at the end of a `with` block or by a call, or perhaps anyone else. */
export const RELEASES = ["block", "call", "anyone"] as const;

export interface Hold {
  readonly lock: LockCall;
  readonly release: (typeof RELEASES)[number];
  readonly hasEnded: boolean;
  /** The lock's name on the waiting line. */
  readonly awaitedAs: string;
}

/** A thread or task that is blocked in user code. */
export interface Waiter {
  readonly strand: number;
  /** The message being handled, if any. */
  readonly message: number | null;
  readonly wait: ThreadWait;
  /** Who holds the lock that it is waiting for. */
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
  return [...groupBy(deadlocks, toKey).values()].flatMap((same) => same.slice(0, 1));
}

/**
 * Whether a wait can count towards a deadlock. A thread waiting on a `with` block cannot escape. But a task
 * can be cancelled, and the last of several readers may call `release` for the first, so other waits must
 * also outlast the client timeout.
 */
function isCertain({ unit, age }: ThreadWait, { release, hasEnded }: Hold): boolean {
  // A `with` block outlives its holder only in a generator that was handed on, which may still release the
  // lock.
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
 * Returns one fault per blocked line. Diagnostics decide whether it matters, since the handler may already
 * have replied.
 */
export function findBlockedHandlers(waiters: readonly Waiter[]): BlockedHandler[] {
  const blocked = waiters.filter(isBlocked).sort((a, b) => b.wait.age - a.wait.age);
  const faults: BlockedHandler[] = [];
  for (const group of groupBy(blocked, ({ wait }) => toLineKey(wait.source)).values()) {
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
  // Ignore a lock that was acquired recently: its queue is long, but still moving.
  if (hold !== undefined && hold.lock.age < MIN_WAIT_NS) return false;
  // A non-handler may just be idle, so count it only if it waits for a reply or a `with` block.
  return message !== null || wait.on === "call" || hold?.release === "block";
}

function describeHolder({ lock, hasEnded }: Hold, waiters: readonly Waiter[]): BlockedHandler["holder"] {
  return { lock, hasEnded, wait: waiters.find(({ strand }) => strand === lock.goroutine)?.wait ?? null };
}
