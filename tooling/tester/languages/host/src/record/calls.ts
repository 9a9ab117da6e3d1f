/**
 * Tracks each call of a user function while it runs. `drafts.ts` defines the terms.
 *
 * A background loop runs for as long as the node does, but a listing should show only one iteration. So a
 * call also tracks its *open-ended* loop, such as `while (true)`, and decides where one tick of that loop
 * ends.
 */
import {
  type Draft,
  type DraftCall,
  type DraftLine,
  listCallers,
  MAX_CALLERS,
  type Statement,
} from "./drafts.ts";

/** The current iteration of a call's outermost open-ended loop, which may be a ticker or an event loop. */
export interface Turn {
  readonly header: DraftLine;
  draft: Draft;
  /** The segment in which the turn began, or was woken with work. */
  segment: number;
  /** Whether the turn has been woken, or has sent a message. */
  hasWork: boolean;
}

/** The progress of one loop in one call. See `surplus-passes.ts`. */
export interface Passes {
  /** The headers of the latest two passes, oldest first. */
  headers: readonly DraftLine[];
  /** The number of passes that waited. */
  waitCount: number;
}

/**
 * Maps a call's record back to the running call, if that call is in an open-ended loop or was made from one.
 */
const callsInLoops = new WeakMap<DraftCall, RunningCall>();

export class RunningCall {
  /** The latest line that ran in the function's own body. */
  latest: DraftLine | undefined;
  turn: Turn | undefined;
  /** Whether a message has woken the call's loop. See `turns.ts`. */
  isWorker = false;
  /** The execution in which the call began. */
  origin: Draft | undefined;
  passes: Map<Statement, Passes> | undefined;
  #record: DraftCall;
  /** Whether the call works for the whole node: it began during setup, or it repeats by calling itself. */
  #servesNode = false;
  /** Whether a caller on the same thread is in a turn. A loop in this call is then part of one tick. */
  #isInTick = false;
  /** The first line that used the node's state during setup. */
  #firstSetupAccess: DraftLine | undefined;
  /** The calling function, if it is in a turn or was itself called from one. */
  readonly #parent: RunningCall | undefined;
  readonly #hasWorkerAbove: boolean;

  constructor(name: string, caller: DraftLine | undefined) {
    this.#record = { name, caller };
    this.#parent = caller?.call && callsInLoops.get(caller.call);
    this.#hasWorkerAbove = this.#parent?.isInWorker === true;
  }

  get caller(): DraftLine | undefined {
    return this.#record.caller;
  }

  /**
   * Returns the call that the next line in `draft` belongs to.
   *
   * @param request - the line whose reply has just arrived. It counts as the caller of the code that handles
   * the reply, so that each callback is listed under its own request.
   */
  enter(draft: Draft, request: DraftLine | undefined): DraftCall {
    const comesFromElsewhere = (this.latest ?? this.caller)?.draft !== draft;
    if (comesFromElsewhere && request?.draft === draft && request.call !== this.#record)
      this.#record = { name: this.#record.name, caller: request };
    return this.#record;
  }

  /** Records that the call has started `line`, and marks the line with its place in a background loop. */
  advance(line: DraftLine): void {
    const previous = this.latest;
    if (previous === undefined) this.#begin(line);
    // The previous line has finished, so its accesses and messages are now known.
    if (previous?.accesses !== undefined && previous.draft.isSetup) this.#firstSetupAccess ??= previous;
    if (this.turn !== undefined && previous?.hasSent) this.turn.hasWork = true;
    // A loop over a channel waits before its first turn, so `turns.ts` does not see that message wake it.
    const isWokenByMessage = line.draft.message !== null && line.draft !== previous?.draft;
    if (line.statement.isOverChannel && isWokenByMessage) this.isWorker = true;

    this.latest = line;
    this.#updateTurn(line);
    if (this.isInWorker) line.turn = this.isWorker ? this.turn?.header : this.caller?.turn;
    if (this.#isInTick || this.turn !== undefined) line.isInTick = true;
    if (this.turn !== undefined || this.#parent !== undefined) callsInLoops.set(this.#record, this);
  }

  /** Begins a turn at the header of an open-ended loop, and ends it when the call leaves that loop. */
  #updateTurn(line: DraftLine): void {
    const { statement, draft, segment } = line;
    const { turn } = this;
    if (turn !== undefined && this.#isInLoop(statement) && statement !== turn.header.statement) {
      turn.draft = draft;
      return;
    }
    const beginsTurn = statement.openLoopEnd !== undefined && !this.#isInTick;
    this.turn = beginsTurn ? { header: line, draft, segment, hasWork: false } : undefined;
  }

  /**
   * Returns the call stack from the outermost open-ended loop down to this call, or nothing if there is no
   * such loop. The stack ends at a caller that has moved on, because that caller no longer waits for this
   * call.
   */
  listStackFromLoop(): RunningCall[] {
    const stack: RunningCall[] = [];
    let call: RunningCall | undefined = this;
    while (call !== undefined && stack.length < MAX_CALLERS) {
      stack.unshift(call);
      call = call.#parent?.latest === call.caller ? call.#parent : undefined;
    }
    const start = stack.findIndex(({ turn }) => turn !== undefined);
    return start === -1 ? [] : stack.slice(start);
  }

  /** Whether this call is a worker, or descends from one. */
  get isInWorker(): boolean {
    return this.isWorker || this.#hasWorkerAbove;
  }

  /**
   * Whether a background call that has waited now continues the same piece of work. Otherwise it was idle,
   * and its next line starts a new tick, or handles the message that woke it.
   *
   * @param next - the statement that is about to run, if known
   */
  continuesWork(next: Statement | undefined, isWokenByTimer: boolean): boolean {
    const { latest } = this;
    const header = this.turn?.header;
    if (latest === undefined) return false;
    const beginsIteration = header !== undefined && next === header.statement;
    if (beginsIteration) return false;
    // A wait for a reply or a lock is always in the middle of some work.
    if (latest.hasSent || latest.statement.action === "lock") return true;

    if (header === undefined) {
      // Setup code may run a first tick directly. If the call has used state, its first wait is part of that
      // work.
      const isFirstTick = isWokenByTimer && this.#firstSetupAccess?.segment === latest.segment;
      return !this.#servesNode || isFirstTick;
    }
    if (!isWokenByTimer) return false;
    // A loop sleeps either before or after its work. In both forms, one iteration must start only one tick.
    const { lines } = latest.draft;
    const hasStartedTickAfterSleep = header.draft !== latest.draft;
    return hasStartedTickAfterSleep || (lines[0] === header && lines.some(({ hasSent }) => hasSent));
  }

  #begin(line: DraftLine): void {
    const { caller } = this;
    this.#record.entry = line.statement;
    this.origin = line.draft;
    this.#isInTick = caller?.isInTick === true && caller.thread === line.thread;
    const callsItself = (): boolean => listCallers(line).some(({ call }) => call?.entry === line.statement);
    this.#servesNode = line.draft.isSetup || (line.draft.message === null && callsItself());
  }

  #isInLoop({ line }: Statement): boolean {
    const loop = this.turn?.header.statement;
    return loop !== undefined && loop.line <= line && line <= (loop.openLoopEnd ?? 0);
  }
}
