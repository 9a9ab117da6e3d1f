/** Types for drafts (executions still being recorded), and for run-wide facts about their lines. */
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
import { isSameText } from "@gossip-glomers/trace";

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
 * One visit of a statement. A run has up to millions, so their arrays grow by `concat`: the first `push` would
 * reserve room for 17 elements.
 */
export interface DraftLine {
  readonly statement: Statement;
  /** A worker's line that waits for work moves to the turn that it begins, and gets a new `order`. */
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
  /** True for a surplus line, until it is dropped with its pass or must stay with it. */
  isReplaceable: boolean;
  /** Simulator time, like all times in a draft. Trace time differs, because it starts after setup. */
  readonly at: Nanoseconds;
  values: ExecutedLine["values"][number][];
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
  damage?: "erases" | "removes" | "lowers";
  stopsResending?: true;
  origins?: readonly DraftLine[];
  lastWrites?: readonly DraftLine[];
  isFalse?: true;
  returnsReply?: boolean;
  decoding?: { readonly shape: string; readonly input: string };
}

export interface Draft {
  readonly node: string;
  readonly at: Nanoseconds;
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

/** Bounds the cost of a deep recursion, or of a long chain of callbacks. */
export const MAX_CALLERS = 32;

/** Returns the lines whose calls led to `line`, innermost first, as far as they are in its execution. */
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

/**
 * Whether a write left its target unchanged. For example, gossip may repeat a merge long after the first
 * merge changed the state.
 */
export function isIdle({ before, values }: DraftLine): boolean {
  return values.some(({ name, text }) => name === before?.name && isSameText(text, before.text));
}

export function isTruncated(text: string): boolean {
  return /…|\d entries/.test(text);
}

/**
 * Counts a value's copies in a printed collection. A plain number does not count, as it may match by chance.
 */
export function countCopies(text: string, value: string): number {
  if (!text.includes(value) || !/[[{]/.test(text)) return 0;
  const elements = text.replace(/…\d+ more|\d+ entries/g, "").split(/[^\w.-]+/);
  return elements.filter((element) => element === value).length;
}

export function holdsValue(text: string, value: string): boolean {
  return countCopies(text, value) > 0;
}

export function holdsMissingValue({ values }: DraftLine, { value, isValueMissing }: RunRecords): boolean {
  if (value === undefined || isValueMissing !== true) return false;
  return values.some(({ text }) => text === value || holdsValue(text, value));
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

/** The state that the processes of a run share. */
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
  /** One copy of each recent printed value and step of a path, because most of them recur. */
  readonly texts: Map<string, string>;
  lineCount: number;
  now: () => Nanoseconds;
}

/** Creates a placeholder for a line that sent a message but has no recorded statement. */
export function createSendStatement({ file, line }: SourceLocation): Statement {
  return { file, line, lastLine: line, role: "normal", action: "call", reads: [], writes: [], declares: [] };
}

/**
 * Whether one of the line's variables holds the failing key or value. Only lines that handle a `cited`
 * message count.
 */
export function hasTopic({ draft, values }: DraftLine, { cited, value }: RunRecords): boolean {
  if (value === undefined || draft.message === null || !cited.has(draft.message)) return false;
  return values.some(({ text }) => text === value || text === `"${value}"`);
}

/**
 * Determines what an assignment did to the missing value. Returns "keeps" if the target may now contain the
 * value, and "erases" if the assignment removed the value.
 */
export function findEffect(
  store: DraftLine,
  { value, isValueMissing }: RunRecords,
): "keeps" | "erases" | undefined {
  const { before, values } = store;
  if (value === undefined || isValueMissing !== true) return undefined;
  const after = values.find(({ name }) => name === before?.name)?.text;
  if (before === undefined || after === undefined) return undefined;
  if (holdsValue(after, value)) return "keeps";
  // Long collections are truncated, so the value may be in the hidden part. Assume that it is, if the
  // collection changed.
  if (isTruncated(after)) return isSameText(after, before.text) ? undefined : "keeps";
  // In `log := logs[key]; log[0] = 5; logs[key] = log`, the final store appears to change nothing. For such a
  // write-back, compare with the value that was loaded earlier.
  const isWriteBack = /[[{]/.test(after) && isSameText(after, before.text);
  const earlierTexts = isWriteBack ? listLoadedTexts(store) : [before.text];
  return earlierTexts.some((text) => holdsValue(text, value)) ? "erases" : undefined;
}

/**
 * Given a store such as `logs[key] = log`, finds the thread's earlier loads, such as `log := logs[key]`.
 * Returns the loaded values.
 */
function listLoadedTexts({ draft, thread, order, statement: { writes } }: DraftLine): string[] {
  const loads = draft.lines.filter(
    (line) =>
      line.order < order &&
      line.thread === thread &&
      (line.statement.action === "copy" || line.statement.action === "compute") &&
      line.statement.writes.length === 0 &&
      line.statement.reads.some((name) => writes.includes(name)),
  );
  return loads.flatMap(({ values }) => values.map(({ text }) => text));
}
