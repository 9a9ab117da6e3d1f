/** Tracks a call of a user function while it runs, and decides where one tick of a background loop ends. */
import { type Draft, type DraftCall, type DraftLine, listCallers, type Statement } from "./drafts.ts";

export class RunningCall {
  /** The latest line that ran in the function's own body. */
  latest: DraftLine | undefined;
  #record: DraftCall;
  /** Whether the call works for the whole node: it began during setup, or it repeats by calling itself. */
  #servesNode = false;
  /** The current iteration of the outermost open-ended loop, which may be a ticker or an event loop. */
  #iteration: DraftLine | undefined;
  /** Whether a caller on the same thread is in such a loop. A loop in this call is then part of one tick. */
  #isInTick = false;
  /** The first line that used the node's state during setup. */
  #firstUse: DraftLine | undefined;

  constructor(name: string, caller: DraftLine | undefined) {
    this.#record = { name, caller };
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

  advance(line: DraftLine): void {
    if (this.latest === undefined) this.#begin(line);
    if (this.latest?.accesses !== undefined && this.latest.draft.isSetup) this.#firstUse ??= this.latest;
    this.latest = line;
    const { statement } = line;
    if (!this.#isInLoop(statement) || statement === this.#iteration?.statement)
      this.#iteration = statement.openLoopEnd === undefined || this.#isInTick ? undefined : line;
    if (this.#isInTick || this.#iteration !== undefined) line.isInTick = true;
  }

  /**
   * Whether a background call that has waited now continues the same piece of work. Otherwise it was idle,
   * and its next line starts a new tick, or handles the message that woke it.
   *
   * @param next - the statement that is about to run, if known
   */
  continuesWork(next: Statement | undefined, isWokenByTimer: boolean): boolean {
    const { latest } = this;
    const iteration = this.#iteration;
    if (latest === undefined || (iteration !== undefined && next === iteration.statement)) return false;
    if (latest.hasSent || latest.statement.action === "lock") return true;
    // Setup code may run a first tick directly. If the call has used state, its first wait is part of that work.
    const isFirstTick = isWokenByTimer && this.#firstUse?.segment === latest.segment;
    if (iteration === undefined) return !this.#servesNode || isFirstTick;
    if (!isWokenByTimer) return false;
    // A loop sleeps either before or after its work. In both forms, one iteration starts only one tick.
    const { lines } = latest.draft;
    return (
      iteration.draft !== latest.draft || (lines[0] === iteration && lines.some(({ hasSent }) => hasSent))
    );
  }

  #begin(line: DraftLine): void {
    const { caller } = this;
    this.#record.entry = line.statement;
    this.#isInTick = caller?.isInTick === true && caller.thread === line.thread;
    const callsItself = (): boolean => listCallers(line).some(({ call }) => call?.entry === line.statement);
    this.#servesNode = line.draft.isSetup || (line.draft.message === null && callsItself());
  }

  #isInLoop({ line }: Statement): boolean {
    const loop = this.#iteration?.statement;
    return loop !== undefined && loop.line <= line && line <= (loop.openLoopEnd ?? 0);
  }
}
