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
  /** The lock, as the waiting line names it. */
  readonly awaitedAs: string;
}

/** A thread or a task that waits in the author's code. */
export interface Waiter {
  readonly strand: number;
  /** Null unless it is at work for a message. */
  readonly message: number | null;
  readonly wait: ThreadWait;
  /** The hold on the lock for which it waits. */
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
  // A cycle begins with the wait that has closed it.
  for (const edge of [...edges.values()].sort((a, b) => a.waiter.age - b.waiter.age)) {
    const waits = findCycle(edge, edges);
    if (waits !== null) deadlocks.push({ fault: "deadlock", cause: "cycle", waits });
  }
  const toKey = ({ waits }: Deadlock): string =>
    `${waits.map(({ blocker }) => toLineKey(blocker.source)).sort()}`;
  return [...groupBy(deadlocks, toKey).values()].flatMap((same) => same.slice(0, 1));
}

/**
 * Nothing ends a thread's wait for a `with` block. But a task can be cancelled, and the last of several readers may call
 * `release` for the first. So those waits must also have outlasted a client's patience.
 */
function isCertain({ unit, age }: ThreadWait, { release, hasEnded }: Hold): boolean {
  // Only a generator that was passed on can leave its block after its holder has ended.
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

/** Returns one fault for each line. The diagnostics decide whether it matters: a handler may have replied. */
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
  // If the lock changes hands, the queue for it is long, but it moves.
  if (hold !== undefined && hold.lock.age < MIN_WAIT_NS) return false;
  // Anything but a handler may only be waiting for work, unless it waits for a reply or for the end of a block.
  return message !== null || wait.on === "call" || hold?.release === "block";
}

function describeHolder({ lock, hasEnded }: Hold, waiters: readonly Waiter[]): BlockedHandler["holder"] {
  return { lock, hasEnded, wait: waiters.find(({ strand }) => strand === lock.goroutine)?.wait ?? null };
}
