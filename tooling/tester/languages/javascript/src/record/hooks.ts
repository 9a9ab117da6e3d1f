/** The hooks that `instrument.ts` inserts. They track each function call, and report to `script-recorder.ts`. */
import { types } from "node:util";
import { isWrite } from "@gossip-glomers/host/record/accesses";
import { RunningCall } from "@gossip-glomers/host/record/calls";
import type { AccessKind, DraftLine } from "@gossip-glomers/host/record/drafts";
import { FIRST_THREAD, type ScriptRecorder } from "./script-recorder.ts";
import { peek, printValue, UNKNOWN } from "./values.ts";

export const HOOKS_GLOBAL = "$glomers";

/** Returns the value of `HOOKS_GLOBAL`. Code that runs outside of any process is not recorded. */
export function createHooks(getRecorder: () => ScriptRecorder | undefined): object {
  const topLevel = new Call(getRecorder, FIRST_THREAD, new RunningCall("", undefined));
  return { enter: topLevel.enter.bind(topLevel), peek, unknown: UNKNOWN };
}

/**
 * One call of a user function. The instrumented code calls these methods. Those that wrap an expression
 * return its value unchanged.
 */
class Call {
  readonly #getRecorder: () => ScriptRecorder | undefined;
  readonly #thread: number;
  readonly #call: RunningCall;
  /** The call that continues when this one returns or awaits. After an `await`, that is the event loop. */
  #previous: RunningCall | undefined;
  /**
   * The record for the current statement. Captured values are added to it. Undefined if the statement is not
   * recorded.
   */
  #openLine: DraftLine | undefined;
  #isSuspended = false;

  constructor(getRecorder: () => ScriptRecorder | undefined, thread: number, call: RunningCall) {
    this.#getRecorder = getRecorder;
    this.#thread = thread;
    this.#call = call;
    this.#previous = getRecorder()?.running;
  }

  /** The current line. A callback captures it when it is created. */
  get site(): DraftLine | undefined {
    return this.#call.latest;
  }

  /**
   * Begins a call of a function that is nested in this one.
   * @param site - the line that passed the function as a callback
   */
  enter(name: string, isAsync: boolean, parameters: readonly unknown[], site?: DraftLine): Call {
    const recorder = this.#getRecorder();
    const thread = recorder?.noteCall(isAsync, parameters, this.site, site) ?? FIRST_THREAD;
    return new Call(this.#getRecorder, thread, new RunningCall(name, recorder?.findCaller(site)));
  }

  exit(): void {
    // Resume first, because a rejected `await` may exit the function without running any other hook.
    this.resume(undefined);
    this.#leaveStack();
  }

  /** @param description - a `ScriptStatement` as JSON */
  line(description: string): void {
    // Resume here too, because an `await` that throws skips its own `resume` call.
    this.resume(undefined);
    this.#openLine = this.#getRecorder()?.addLine(description, this.#thread, this.#call);
  }

  /** Begins a statement that a compiler has added. Its values belong to no line. */
  skip(): void {
    this.resume(undefined);
    this.#openLine = undefined;
  }

  /** Wraps the operand of an `await`. */
  suspend(awaited: unknown): unknown {
    this.#isSuspended = true;
    this.#getRecorder()?.noteAwait(this.#thread, this.#openLine);
    this.#leaveStack();
    return awaited;
  }

  /** Wraps an `await` expression. Does nothing unless the call is suspended. */
  resume(result: unknown): unknown {
    if (this.#isSuspended) {
      this.#getRecorder()?.noteAwait(this.#thread, undefined);
      this.#getRecorder()?.resume(this.#call);
    }
    this.#isSuspended = false;
    return result;
  }

  /** Wraps the operand of a `yield`, at which a generator leaves the stack. */
  leave(yielded: unknown): unknown {
    this.#leaveStack();
    return yielded;
  }

  /** Wraps a `yield` expression, after which the generator is back on the stack. */
  reenter(result: unknown): unknown {
    const recorder = this.#getRecorder();
    this.#previous = recorder?.running;
    if (recorder !== undefined) recorder.running = this.#call;
    return result;
  }

  /** Returns `operand`. The other arguments are hooks that must run after it has been evaluated. */
  after(operand: unknown): unknown {
    return operand;
  }

  /**
   * Records a read or a write of state.
   *
   * @param name - the variable or private field at which the path starts, or "" for a local variable
   * @param read - returns the owner of that name, its value, and the keys that are followed from there
   */
  access(kind: AccessKind, name: string, read: () => readonly unknown[]): void {
    // A late iteration of a long loop is kept only if it writes the missing value, so skip its reads.
    if (this.#openLine === undefined || (this.#openLine.isSurplus && !isWrite({ kind }))) return;
    try {
      this.#getRecorder()?.addAccess(this.#openLine, kind, name, read());
    } catch {
      // The variable does not exist yet. If that is an error, the statement itself will throw.
    }
  }

  /** Wraps the condition of an `if`. */
  test(condition: unknown): unknown {
    if (!condition && this.#openLine !== undefined) this.#openLine.isFalse = true;
    return condition;
  }

  /**
   * Flags a statement that discards a promise inside a `try`. If the promise rejects, the `catch` will not
   * run.
   */
  drop(result: unknown): void {
    if (types.isPromise(result) && this.#openLine !== undefined) this.#openLine.escapesCatch = true;
  }

  /** Records a value before the statement changes it. Returns whether the value could be read. */
  before(name: string, read: () => unknown): boolean {
    const text = this.#print(read);
    if (text !== null && this.#openLine !== undefined) this.#openLine.before = { name, text };
    return text !== null;
  }

  /** Records a value that the statement uses or produces. Returns whether the value could be read. */
  value(name: string, read: () => unknown): boolean {
    const text = this.#print(read);
    if (text !== null && this.#openLine !== undefined)
      this.#getRecorder()?.addValue(this.#openLine, name, text);
    return text !== null;
  }

  /**
   * Records the entry that `map.set(key, …)` replaces, if that entry is an object. In a printout of the whole
   * map, the change would be cut off. Returns whether it recorded anything.
   */
  entry(moment: "before" | "value", name: string, read: () => readonly unknown[]): boolean {
    if (moment === "value" && this.#openLine?.before?.name !== name) return false;
    return this[moment](name, () => {
      const [map, key] = read();
      const entry: unknown = types.isMap(map) ? Map.prototype.get.call(map, key) : UNKNOWN;
      return moment === "value" || (typeof entry === "object" && entry !== null) ? entry : UNKNOWN;
    });
  }

  #leaveStack(): void {
    const recorder = this.#getRecorder();
    if (recorder !== undefined) recorder.running = this.#previous;
    this.#previous = undefined;
  }

  #print(read: () => unknown): string | null {
    if (this.#openLine === undefined) return null;
    try {
      const value = read();
      // Stop printing objects once a statement has run many times. Printing a collection on every iteration
      // of a long loop would dominate recording time.
      return typeof value === "object" && this.#openLine.isSurplus ? null : printValue(value);
    } catch {
      // The variable does not exist yet. If that is an error, the statement itself will throw.
      return null;
    }
  }
}
