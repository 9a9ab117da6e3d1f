/**
 * What the hooks in a program observe about its threads: data races, deadlocks and long waits. Here a "thread" is a
 * goroutine, unless its `unit` says that it is a thread of Python or Rust, or a task of asyncio.
 *
 * A `message` is the id of the message for which a thread was started, or null for any other thread. An
 * `age` is the time from the start of a wait, a hold or a preemption to the event that reports it.
 *
 * These are declared with `type`, because they are printed as JSON, and TypeScript rejects an `interface` there.
 */
import type { Nanoseconds } from "../operation.ts";

/** A `SourceLocation` with the text of the line, so that a stored run can be explained without the program. */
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
   * Set for a read by a package of the standard library, such as `encoding/json`. The `source` is then the line
   * that passed the data on, and the `expression` is that of the conflicting write.
   */
  readonly reader?: string;
};

/** One thread was preempted at the `first` access, and another one made the `second` meanwhile. */
export type DataRace = {
  readonly fault: "data-race";
  /** Whether they accessed the contents of a map, possibly with different keys. */
  readonly isMap: boolean;
  readonly first: MemoryAccess;
  readonly second: MemoryAccess;
};

/** A call of `Lock` or `RLock`, which waits or has succeeded. */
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
  /** Whether the blocker does not hold the mutex, but is a writer that waits ahead of a reader. */
  readonly isQueued: boolean;
};

/**
 * Waits for mutexes that can never end. In a `cycle`, each blocker is the next waiter, and the last is the
 * first. A `leak` has one wait, whose blocker has ended without unlocking.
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
 * At the end of the run, threads had been waiting at one line for at least 5 s. A handler may have replied. Any
 * other thread is listed only if it cannot be waiting for work: it sends, locks, or is in a call.
 */
export type BlockedHandler = {
  readonly fault: "blocked-handler";
  /** The waiting threads, oldest first. `wait` and `holder` describe the oldest. */
  readonly handlers: readonly { readonly message: number | null; readonly age: Nanoseconds }[];
  readonly wait: ThreadWait;
  /** The thread that holds the mutex, if they wait for one. */
  readonly holder: {
    readonly lock: LockCall;
    readonly hasEnded: boolean;
    readonly wait: ThreadWait | null;
  } | null;
  /** The first few messages that came later, if one of the waiting threads is the node's main loop. */
  readonly queued?: readonly number[];
  /** Whether no thread of the node has a timer, so that only a message can wake one. Recorded only for Rust. */
  readonly isAtRest?: boolean;
};

export type ConcurrencyFault = DataRace | Deadlock | BlockedHandler;

/** Two critical sections of one thread, between which another thread locked the mutex for writing. */
export type LockGap = {
  readonly mutex: string;
  readonly unlock: SourceLine;
  readonly lock: SourceLine;
  /**
   * If helper functions do the unlocking and locking, their call sites in the innermost common caller. A
   * field is absent if that caller unlocks or locks directly. Both are absent if the caller is unknown.
   */
  readonly unlockCaller?: SourceLine;
  readonly lockCaller?: SourceLine;
};

/** A thread was put to sleep before a statement (`--preempt`). */
export type Preemption = {
  readonly unit?: ConcurrencyUnit;
  readonly age: Nanoseconds;
  readonly duration: Nanoseconds;
  readonly source: SourceLine;
  readonly message: number | null;
  /** The first few messages whose handlers ran meanwhile. */
  readonly overtakenBy: readonly number[];
  /** Set if the preemption occurred within a `LockGap`. */
  readonly gap: LockGap | null;
  /** Set if the hooks cannot tell one mutex from another, as in Rust. `gap` is then null. */
  readonly mayBeInGap?: boolean;
};
