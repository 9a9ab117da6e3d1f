/**
 * The data model of a recording, which the recorders of all languages share. This folder uses these terms:
 *
 * - An *execution* is one unit of a node's work: the handling of one message, or one *tick* of a timer or a
 *   background loop. A `Draft` is an execution that is still being recorded.
 * - A *visit* is one run of one statement, and is recorded as a `DraftLine`. Its `order` is a logical
 *   timestamp, from a counter that all nodes share.
 * - A *wakeup* is everything that a process runs after a timer fires or input arrives, until it is idle
 *   again.
 * - A *segment* is a part of a wakeup in which one thread runs without waiting.
 * - A *pass* is one iteration of any loop. A *turn* is one iteration of a worker loop (see `turns.ts`).
 * - *Plumbing* is code that only reads, dispatches or forwards messages. Listings hide it.
 */
import type {
  Arrival,
  ExecutedLine,
  InterferencePart,
  LineAction,
  LineFact,
  LineRole,
  Nanoseconds,
  SendEvent,
  SourceLocation,
  Visit,
} from "@gossip-glomers/trace";

/** Go numbers its main goroutine 1. Nearly every program reads stdin there. */
export const MAIN_GOROUTINE = 1;

export interface LineRange extends SourceLocation {
  readonly lastLine: number;
}

/** The static properties of a statement. All its visits in one process share one such object. */
export interface Statement extends LineRange {
  readonly role: LineRole;
  readonly action: LineAction;
  /**
   * The names of the state that the statement accesses. `total` means a variable shared between functions.
   * `.total` means that field on any object.
   */
  readonly reads: readonly string[];
  readonly writes: readonly string[];
  readonly declares: readonly string[];
  /** If this starts an iteration of a loop that is not over a collection, the last line of that loop. */
  readonly openLoopEnd?: number;
  /** Set if the statement is a loop that receives from a channel. */
  readonly isOverChannel?: boolean;
}

/** See `ExecutedCall`. */
export interface DraftCall {
  readonly name: string;
  readonly caller: DraftLine | undefined;
  /** The first statement that ran, which identifies the function. */
  entry?: Statement;
}

/**
 * - `refer` reads a variable or an entry, but not the contents of the object in it, as `read` does
 * - `assign` replaces or deletes a variable or an entry
 * - `clear` empties a collection
 * - `change` builds on the current value, as `push` and `++` do
 */
export const ACCESS_KINDS = ["refer", "read", "assign", "clear", "change"] as const;

export type AccessKind = (typeof ACCESS_KINDS)[number];

/** One read or write of the node's state. */
export interface Access {
  readonly kind: AccessKind;
  /**
   * The variables, objects and keys that lead to the state. `logs[key]` may have the path `logs`, `#1`, `#1.k`,
   * `#2`. An alias of that list has the path `#2`.
   */
  readonly path: readonly string[];
  readonly line: DraftLine;
  readonly order: number;
  readonly segment: number;
}

/**
 * One visit of a statement. `ExecutedLine` documents the fields that are copied to the stored execution.
 *
 * A run has up to millions of visits, so their arrays grow by `concat`: the first `push` would reserve room
 * for 17 elements.
 */
export interface DraftLine {
  readonly statement: Statement;
  /** Changes, along with `order`, if the line waited for a worker's next job. See `ProcessLog.findTurn`. */
  draft: Draft;
  readonly thread: number;
  readonly call: DraftCall | undefined;
  readonly segment: number;
  order: number;
  /**
   * Whether the statement has exceeded its limit of recorded visits. If so, the statement's next visit
   * replaces this record.
   */
  readonly isSurplus: boolean;
  /** True for a surplus visit, until `surplus-visits.ts` has either dropped it or decided to keep it. */
  isReplaceable: boolean;
  /** Simulator time, like all times in a draft. Trace time differs, because it starts after setup. */
  readonly at: Nanoseconds;
  values: ExecutedLine["values"][number][];
  /** The ids of the messages that the line sent, and of the replies to them. */
  messages: readonly number[];
  /**
   * Facts about this line. A failed type assertion is dropped later if `Tallies` shows that the same
   * assertion ever succeeded.
   */
  readonly facts: LineFact[];
  visits: readonly Visit[];
  /** For an assignment, the target's name and its value just before the write. */
  before?: { readonly name: string; readonly text: string } | undefined;
  /**
   * The `order` at which the line sent its message. This may be after the line's start, because functions
   * that compute the arguments run first.
   */
  sentAtOrder?: number;
  /** Set if the line, or a function that it called or started, sent a message. */
  hasSent?: true;
  /** Set if the line runs inside an open-ended loop, in its own function or in a caller on its thread. */
  isInTick?: true;
  /** In a worker, the loop header that began the line's turn. */
  turn?: DraftLine | undefined;
  isInSuspectTurn?: true;
  arrivals?: Arrival[];
  /** Set once the line continues after a wait. */
  resumption?: { order: number; readonly values: string[]; readonly messages: number[] };
  /** The node state that the line read or wrote. */
  accesses?: readonly Access[];
  interference?: readonly InterferencePart[];
  printsText?: true;
  logged?: string[];
  escapesCatch?: true;
  waited?: Nanoseconds;
  /** When the latest wait ended, at this line or in a function that it called on its thread. */
  wokeAt?: Nanoseconds;
  isWaiting?: true;
  isPreempted?: true;
  /** How this write lost data. See `damage.ts`. */
  damage?: "erases" | "removes" | "lowers";
  stopsResending?: true;
  origins?: readonly DraftLine[];
  lastWrites?: readonly DraftLine[];
  isFalse?: true;
  returnsReply?: boolean;
  /** For a call of `json.Unmarshal` in Go, the target type and the JSON text. See `dropped-keys.ts`. */
  decoding?: { readonly shape: string; readonly input: string };
}

/** An execution that is still being recorded. `finish-draft.ts` converts it to an `Execution`. */
export interface Draft {
  readonly node: string;
  readonly at: Nanoseconds;
  /** The id of the message that is being handled. Null for a timer, and for start-up code. */
  readonly message: number | null;
  /** The type of `message`. */
  readonly type: string | null;
  /** All executions in the same process. They share that process's state. */
  readonly siblings: readonly Draft[];
  /**
   * Whether this execution starts or configures the node. Goroutines from such an execution go on to handle
   * later messages.
   */
  readonly isSetup: boolean;
  readonly lines: DraftLine[];
  /** The visits of each statement that count towards its limit. A loop that waits resets them after each pass. */
  readonly counts: Map<Statement, number>;
  /** Once a statement exceeds its limit of recorded visits, this holds its latest visit on each thread. */
  latestSurplus?: Map<Statement, Map<number, DraftLine>>;
  /** For each loop, the number of passes that waited, in all calls. */
  passCounts?: Map<Statement, number>;
  omittedLineCount: number;
  /** The statements whose late visits the recorder skipped, without keeping the latest one. */
  skipped?: Set<Statement>;
  /** Whether `message` is a request that still needs its reply. */
  owesReply: boolean;
  isIncomplete?: true;
  crashedAt: Nanoseconds | null;
  lateReplyOrder?: number;
  /** Goroutines that ran for this execution, and have neither exited nor returned to reading stdin. */
  readonly running: Set<number>;
}

/**
 * The limit on recorded visits to one line in one execution. Past the limit, we keep only the latest visit
 * and visits that send a message, with the rest of their pass. In a loop that waits, the limit applies to the
 * number of passes, and then within each pass.
 */
export const MAX_VISITS_PER_LINE = 30;

/** Bounds the cost of a deep recursion, or of a long chain of callbacks. */
export const MAX_CALLERS = 32;

/** Returns the call stack above `line`, innermost first. Stops at the first caller in another execution. */
export function listCallers(line: DraftLine): DraftLine[] {
  const callers: DraftLine[] = [];
  let caller = line.call?.caller;
  while (caller?.draft === line.draft && callers.length < MAX_CALLERS) {
    callers.push(caller);
    caller = caller.call?.caller;
  }
  return callers;
}

export function toLineKey({ file, line }: SourceLocation): string {
  return `${file}:${line}`;
}

export function covers({ file, line, lastLine }: LineRange, location: SourceLocation): boolean {
  return file === location.file && line <= location.line && location.line <= lastLine;
}

interface Tally {
  count: number;
  failures: number;
}

/** Counts how often the type assertion of each line has failed. */
export class Tallies {
  readonly #tallies = new Map<string, Tally>();

  add(location: SourceLocation, hasFailed: boolean): void {
    const key = toLineKey(location);
    const tally = this.#tallies.get(key) ?? { count: 0, failures: 0 };
    tally.count += 1;
    if (hasFailed) tally.failures += 1;
    this.#tallies.set(key, tally);
  }

  /** Returns 0 if the line has succeeded at least once. */
  countIfAllFailed(location: SourceLocation): number {
    const tally = this.#tallies.get(toLineKey(location));
    return tally !== undefined && tally.failures === tally.count ? tally.count : 0;
  }
}

/** A period when a thread was blocked at one line. */
export interface BlockedLine {
  readonly line: DraftLine;
  readonly from: Nanoseconds;
  /** Infinity while it lasts. */
  to: Nanoseconds;
}

/** A period when a node's input thread was blocked, for example by a sleep in an event loop. */
export interface Stall extends BlockedLine {
  /** Whether the thread exited after this line. */
  readonly hasEnded: boolean;
}

/** The recording of a whole run, which all its processes share. */
export interface RunRecords {
  /** The ids of the messages that the failure explanation cites. */
  cited: ReadonlySet<number>;
  /** The printed form of the key or missing value involved in the failure. */
  value?: string | undefined;
  /** False if `value` is a key. True if it is a missing value, or undefined, as for a wrong total. */
  isValueMissing?: boolean;
  readonly drafts: Draft[];
  readonly stalls: Stall[];
  /** Every wait of every thread. Recorded only to explain a latency. */
  waits?: BlockedLine[];
  readonly messages: Map<number, SendEvent>;
  readonly assertions: Tallies;
  /** Functions that have forwarded a message for their caller, keyed by `toLineKey`. */
  readonly helpers: Map<string, LineRange>;
  /** Individual statements that only forward messages. */
  readonly plumbing: Set<Statement>;
  /** Interns recent printed values and path steps, because most of them recur. */
  readonly texts: Map<string, string>;
  /** The latest `order` that was assigned. Visits, accesses, sends and arrivals all advance it. */
  lineCount: number;
  now: () => Nanoseconds;
}

/** Creates a placeholder for a line that sent a message but has no recorded statement. */
export function createSendStatement({ file, line }: SourceLocation): Statement {
  return { file, line, lastLine: line, role: "normal", action: "call", reads: [], writes: [], declares: [] };
}
