/**
 * Types for the data races, deadlocks and long waits observed in an instrumented program. "Thread" means a
 * goroutine by default. A `unit` field marks a Python or Rust thread, or an asyncio task.
 *
 * A `message` field holds the id of the message that the thread was started to handle, or null. An `age`
 * field holds the time from the start of a wait, lock hold or preemption until it was reported.
 *
 * We use `type` aliases because these values are printed as JSON, and TypeScript does not accept an
 * `interface` as a JSON value.
 */
import type { Nanoseconds } from "../operation.ts";

/**
 * A `SourceLocation` with the text of the line, so that a stored run can be explained without the program.
 */
export type SourceLine = { readonly file: string; readonly line: number; readonly text: string };

export const CONCURRENCY_UNITS = ["thread", "task"] as const;

export type ConcurrencyUnit = (typeof CONCURRENCY_UNITS)[number];

export type MemoryAccess = {
  readonly kind: "read" | "write";
  /** The variable, field, element or map, as the source names it. */
  readonly expression: string;
  readonly source: SourceLine;
  readonly message: number | null;
  /** Set for a write whose thread held an `RWMutex` for reading. */
  readonly holdsReadLock?: boolean;
  /**
   * The standard library package that made the read, if any, such as `encoding/json`. In that case, `source`
   * is the line that passed the data to the package, and `expression` is copied from the conflicting write.
   */
  readonly reader?: string;
};

/**
 * One thread was preempted at the `first` access. During that pause, another thread made the `second` access.
 */
export type DataRace = {
  readonly fault: "data-race";
  /** Whether both threads accessed a map's contents, possibly under different keys. */
  readonly isMap: boolean;
  readonly first: MemoryAccess;
  readonly second: MemoryAccess;
};

/** A `Lock` or `RLock` call that is still waiting or has acquired the mutex. */
export type LockCall = {
  /** The thread id. Stored traces use this field name for every language. */
  readonly goroutine: number;
  readonly unit?: ConcurrencyUnit;
  readonly message: number | null;
  /** The mutex, as the source names it. */
  readonly mutex: string;
  readonly isRead: boolean;
  readonly age: Nanoseconds;
  readonly source: SourceLine;
};

/** An edge of the wait-for graph. Both calls concern the same mutex. */
export type LockWait = {
  readonly waiter: LockCall;
  readonly blocker: LockCall;
  /**
   * Whether the blocker is itself still waiting for the mutex. This happens when a writer is queued ahead of
   * a reader.
   */
  readonly isQueued: boolean;
};

/**
 * Threads that will wait for a mutex forever. In a `cycle`, each thread is blocked by the next, and the last
 * by the first. In a `leak`, there is one waiter, and the mutex's holder has ended without unlocking.
 */
export type Deadlock = {
  readonly fault: "deadlock";
  readonly cause: "cycle" | "leak";
  readonly waits: readonly LockWait[];
};

/** A `loop` polls without blocking. A `call` blocks inside a dependency, as an RPC does. */
export const WAIT_KINDS = [
  "mutex",
  "send",
  "receive",
  "select",
  "wait-group",
  "cond",
  "sleep",
  "loop",
  "call",
  "event",
  "queue",
  "future",
  "semaphore",
  "join",
] as const;

export type ThreadWait = {
  readonly unit?: ConcurrencyUnit;
  readonly on: (typeof WAIT_KINDS)[number];
  /** The name of the function for a `call`, and otherwise empty. */
  readonly callee: string;
  readonly age: Nanoseconds;
  readonly source: SourceLine;
};

/**
 * Threads that had been waiting at the same line for at least 5 s when the run ended. Message handlers always
 * count, even if they have replied. Other threads count only if blocked in a send, a lock or a call, because
 * other waits may just be idling.
 */
export type BlockedHandler = {
  readonly fault: "blocked-handler";
  /** The waiting threads, oldest first. `wait` and `holder` describe the oldest. */
  readonly handlers: readonly { readonly message: number | null; readonly age: Nanoseconds }[];
  readonly wait: ThreadWait;
  /** The thread that holds the awaited mutex. Null for other kinds of wait. */
  readonly holder: {
    readonly lock: LockCall;
    readonly hasEnded: boolean;
    readonly wait: ThreadWait | null;
  } | null;
  /** The first few messages that arrived during the wait. Set only if the node's main loop is blocked. */
  readonly queued?: readonly number[];
};

export type ConcurrencyFault = DataRace | Deadlock | BlockedHandler;

/** A thread was put to sleep before a statement (`--preempt`). */
export type Preemption = {
  readonly unit?: ConcurrencyUnit;
  /** The time since the sleep began. A stored trace may record the sleep some time after its end. */
  readonly age: Nanoseconds;
  readonly duration: Nanoseconds;
  readonly source: SourceLine;
  readonly message: number | null;
  /** The first few messages that the node handled while this thread slept. */
  readonly overtakenBy: readonly number[];
};
