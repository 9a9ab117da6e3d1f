/**
 * The code behind a failure: the program's source, and the lines that some of its handlers executed. It is
 * stored in `code.json` rather than in the trace, because a recorder collects it in a replay of the run.
 *
 * - An *execution* is one node's work for one message or timer tick.
 * - A *visit* is one run of a source line. Each `ExecutedLine` describes a visit.
 * - An `order` is a visit's sequence number in the whole run. Lines refer to each other by it.
 *
 * The names of all fields are stored, so they cannot change without a migration.
 */
import type { Nanoseconds } from "../operation.ts";
import type { SourceLocation } from "./events.ts";

export type RunCode = {
  readonly sources: readonly SourceFile[];
  /** Sorted by start time. Empty unless the replay reproduced the original run. */
  readonly executions: readonly Execution[];
};

export type SourceFile = {
  /** As in a `SourceLocation`. */
  readonly file: string;
  readonly text: string;
};

/**
 * A node's work for one message, including the goroutines that it started and the replies that it awaited.
 */
export type Execution = {
  readonly node: string;
  readonly at: Nanoseconds;
  /** Null for work that a timer began. */
  readonly message: number | null;
  readonly lines: readonly ExecutedLine[];
  /** The function calls that ran `lines`. Absent for Rust, and in runs recorded by earlier releases. */
  readonly calls?: readonly ExecutedCall[];
  /**
   * The number of entries omitted from `lines`. If a line runs many times, we keep only its first few visits
   * and its last. If a loop waits, we omit whole iterations.
   */
  readonly omittedLineCount: number;
  /**
   * Set if lines may be missing. This happens when a thread is paused, and we cannot tell which execution its
   * later lines belong to.
   */
  readonly isIncomplete?: boolean;
  /** Whether all of its goroutines had returned when the recording ended. */
  readonly hasEnded: boolean;
  /** The time at which the node exited. Set only on the last execution before the exit. */
  readonly crashedAt: Nanoseconds | null;
  /**
   * Set if the handler replied after its client had left. Holds the `order` of the last line executed before
   * the reply. A late reply never enters the network, so it does not appear in `ExecutedLine.messages`.
   */
  readonly lateReplyOrder?: number;
  /** Whether this execution received a message that the finding cites. */
  readonly isWitness?: boolean;
  /** Whether the received message definitely contained the value that the finding is about. */
  readonly wasGivenValue?: boolean;
};

export type ExecutedCall = {
  /** Empty for an anonymous function, and for code outside any function. */
  readonly name: string;
  /**
   * The `order` of the line that made the call, or started its goroutine or task. For a callback, this is the
   * line that registered it or sent the request. Absent if that line is not in this execution.
   */
  readonly caller?: number;
};

/**
 * A line's role in an *interference*, a race between two executions on one node:
 *
 * - `precedes`: the first execution accesses some state.
 * - `waits`: it then waits.
 * - `requests`: a function that it waits for sends a request.
 * - `interferes`: meanwhile, the second execution accesses the same state.
 * - `resumes`: the first execution continues, and accesses the state again.
 * - `misuses`: this line did the harm. It is set only if the recording proves that.
 */
export type InterferencePart = "precedes" | "waits" | "requests" | "interferes" | "resumes" | "misuses";

/** The part of a line that ran after its wait, such as the assignment in `log = await load()`. */
export type Resumption = {
  /** Comparable with `ExecutedLine.order`. */
  readonly order: number;
  /** The names of the `values` that the line stored after the wait. */
  readonly values: readonly string[];
  /** The ids of the `messages` that the line sent after the wait. */
  readonly messages: readonly number[];
};

/**
 * How relevant a line is to its handler's logic. For example, a line is `plumbing` if it only passes messages
 * along, `minor` if it logs, and `major` if it stores state.
 */
export const LINE_ROLES = ["plumbing", "minor", "normal", "major"] as const;

export type LineRole = (typeof LINE_ROLES)[number];

/**
 * The kinds of statement. The less obvious ones are:
 *
 * - `check`: an `if` that tests for an error
 * - `guard`: an `if` whose body ends in a `jump`, such as `return`
 * - `branch`: any other `if`
 * - `loop`: a loop header
 * - `pass`: a loop header whose body was entered
 */
export const LINE_ACTIONS = [
  "copy",
  "call",
  "compute",
  "lock",
  "jump",
  "check",
  "guard",
  "branch",
  "loop",
  "pass",
] as const;

export type LineAction = (typeof LINE_ACTIONS)[number];

/**
 * A placeholder location for a message whose sending line is unknown, so that the message can still be listed
 * chronologically.
 */
export const NO_PLACE: SourceLocation = { file: "", line: 0 };

export function hasPlace({ file }: SourceLocation): boolean {
  return file !== NO_PLACE.file;
}

/** Runs recorded by earlier releases lack the optional fields. */
export type ExecutedLine = SourceLocation & {
  readonly role: LineRole;
  readonly action?: LineAction;
  /** Set if the line is an `if` whose condition was false. */
  readonly isFalse?: boolean;
  /**
   * Set if this line produced a reply that the trace attributes to a different line, or to none. Usually the
   * handler returned here, and its caller sent the reply.
   */
  readonly returnsReply?: boolean;
  /** How long the line waited, for example for a lock, a reply or a timer. */
  readonly waited?: Nanoseconds;
  /** Set if the line was still waiting when the recording ended. */
  readonly isWaiting?: boolean;
  /** Set if the thread was paused before it started its next line. */
  readonly isPreempted?: boolean;
  /**
   * Set on the lines of the loop iteration in which a background worker may have lost the value. This is only
   * a suspicion.
   */
  readonly isInSuspectTurn?: boolean;
  readonly resumption?: Resumption;
  /** A legacy field, replaced by `resumption`. It marks the second of two entries for a line that waited. */
  readonly isResumed?: boolean;
  /**
   * How this assignment affected the value that the failure is about:
   *
   * - `keeps`: the value is missing from a reply, but was still present after this assignment.
   * - `erases`: the assignment removed the value from a variable that the reply was built from.
   * - `removes`: it removed the value from other state, such as a queue. A correct node does that too.
   * - `lowers`: a total is wrong, and this is the last merge, on any node, that lowered a number in a
   *   variable that the reply was built from.
   */
  readonly effect?: "keeps" | "erases" | "removes" | "lowers";
  /** Set if the line changed the state that a lost value was last sent from, and no resend followed. */
  readonly stopsResending?: boolean;
  /** Identifies the goroutine, thread, task or `async` function call that ran the line. */
  readonly thread?: number;
  /** An index into `Execution.calls`. */
  readonly call?: number;
  /** Lines have the same segment if they started without a wait in between. */
  readonly segment?: number;
  readonly interference?: readonly InterferencePart[];
  /** Set if the line wrote text to stdout that is not a message. */
  readonly printsText?: boolean;
  /** The line's sequence number among all lines executed in the run. */
  readonly order?: number;
  /** The names of the node's state that the line reads and writes: `total`, or `.total` for a field. */
  readonly reads?: readonly string[];
  readonly writes?: readonly string[];
  /** The local variables that the line declares or changes. */
  readonly assigns?: readonly string[];
  /**
   * The lines in other executions that wrote this line's input data, or skipped writing it. Each line is
   * identified by its `order`.
   */
  readonly origins?: readonly number[];
  /**
   * If the line read the value of the wrong reply, the `order` of each line that last replaced that value.
   */
  readonly lastWrites?: readonly number[];
  /**
   * A legacy field, replaced by `reads` and `writes`. A timer callback may read this execution's state, for
   * example to retry a send. This is the `order` of the line that read the state.
   */
  readonly retry?: number;
  /** `before` is the value that a store has replaced. */
  readonly values: readonly { readonly name: string; readonly text: string; readonly before?: string }[];
  /** The log output of this line. */
  readonly logged?: readonly string[];
  /**
   * Whether the line left a promise unawaited inside a `try`, so that the `catch` cannot handle its
   * rejection.
   */
  readonly escapesCatch?: boolean;
  /** The ids of the messages that the line sent. Each id is followed by the ids of any replies received. */
  readonly messages: readonly number[];
  /**
   * When each reply in `messages` arrived. Later lines may have run first, if this line did not wait for the
   * reply.
   */
  readonly arrivals?: readonly Arrival[];
  readonly facts: readonly LineFact[];
  /** One entry for each step of the explanation that points to this line. */
  readonly visits: readonly Visit[];
};

/** Whether two printed values are equal. Go prints the entries of a map in a random order. */
export function isSameText(a: string, b: string): boolean {
  const normalize = (text: string): string =>
    text.replace(/\{([^{}[\],]*)\}/g, (_, entries: string) => `{${entries.split(" ").sort()}}`);
  return a === b || (a.length === b.length && normalize(a) === normalize(b));
}

/**
 * The arrival of a reply. `sentOrder` says when the request was sent, and `order` says when the reply
 * arrived. Both are comparable with `ExecutedLine.order`.
 */
export type Arrival = { readonly id: number; readonly sentOrder: number; readonly order: number };

/**
 * Returns the id of the reply that arrived right before `line` ran, such as the reply that triggered a
 * callback.
 */
export function findPrecedingReply({ lines }: Execution, line: ExecutedLine): number | undefined {
  const end = line.order ?? 0;
  const start = lines.findLast(({ order = 0, role }) => order < end && role !== "plumbing")?.order ?? 0;
  const arrivals = lines.flatMap(({ arrivals }) => arrivals ?? []).sort((a, b) => a.order - b.order);
  return arrivals.findLast(({ order }) => start < order && order < end)?.id;
}

/**
 * Identifies one execution of a line: the latest on `node` that had started by the time `by`. If `goroutine`
 * is set, other goroutines are ignored.
 */
export type Visit = SourceLocation & {
  readonly node: string;
  readonly by: Nanoseconds;
  readonly goroutine?: number;
  /** The message that the goroutine was handling. Several handlers may run one line at the same instant. */
  readonly message?: number;
};

/** A problem that was observed at a line. */
export type LineFact =
  | {
      readonly kind: "assertion-fails";
      readonly name: string;
      readonly actual: string;
      readonly expected: string;
    }
  /** The target of `json.Unmarshal` has no exported field for a key of the input. */
  | { readonly kind: "not-decoded"; readonly name: string }
  /** An unexported field had a value when its struct was encoded. */
  | { readonly kind: "not-encoded"; readonly name: string }
  /**
   * The node's message loop was stuck at this line for `duration`, while the request being explained waited.
   * If `hasEnded` is set, the loop's thread exited after the line.
   */
  | { readonly kind: "stalled"; readonly duration: Nanoseconds; readonly hasEnded?: boolean }
  /**
   * While a late value waited to be sent, the sending code waited `count` times at this line, for `duration`
   * in total.
   */
  | { readonly kind: "delayed"; readonly duration: Nanoseconds; readonly count: number }
  /**
   * The line apparently recorded the lost value as delivered: after a message from `from`, it changed an
   * entry whose keys are the value and the `peer` that lacks it. `nextMessage` is the id of the next message
   * to that peer from the line that had sent the value.
   */
  | {
      readonly kind: "settles";
      readonly value: string;
      readonly peer: string;
      readonly from: string;
      readonly nextMessage?: number;
    }
  /**
   * A handler was missing. Start-up had reached this line, but not the given one, which registers that
   * handler.
   */
  | ({ readonly kind: "precedes-registration" } & SourceLocation)
  | { readonly kind: "late-reply" }
  | { readonly kind: "no-reply" }
  /** Like `no-reply`, but the handler may not have finished. A pending callback might still have replied. */
  | { readonly kind: "unanswered" };
