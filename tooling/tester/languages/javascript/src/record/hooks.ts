/** The hooks that `instrument.ts` inserts. They track each function call, and report to `script-recorder.ts`. */
import { types } from "node:util";
import { isWrite } from "@gossip-glomers/host/record/accesses";
import { RunningCall } from "@gossip-glomers/host/record/calls";
import type { AccessKind, DraftLine } from "@gossip-glomers/host/record/drafts";
import { FIRST_THREAD, type ScriptRecorder } from "./script-recorder.ts";
import { peek, printValue, UNKNOWN } from "./values.ts";

export const HOOKS_GLOBAL = "$glomers";

/** Returns the value of `HOOKS_GLOBAL`. Code that runs outside of any process is not recorded. */
export function createHooks(getProcess: () => ScriptRecorder | undefined): object {
  const topLevel = new Call(getProcess, FIRST_THREAD, new RunningCall("", undefined));
  return { enter: topLevel.enter.bind(topLevel), peek, unknown: UNKNOWN };
}

/** One call of a user function. */
class Call {
  readonly #getProcess: () => ScriptRecorder | undefined;
  readonly #thread: number;
  readonly #call: RunningCall;
  /** The call that continues when this one returns or awaits. After an `await`, that is the event loop. */
  #below: RunningCall | undefined;
  /**
   * The record for the current statement. Captured values are added to it. Undefined if the statement is not
   * recorded.
   */
  #openLine: DraftLine | undefined;
  #isSuspended = false;

  constructor(getProcess: () => ScriptRecorder | undefined, thread: number, call: RunningCall) {
    this.#getProcess = getProcess;
    this.#thread = thread;
    this.#call = call;
    this.#below = getProcess()?.running;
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
    const process = this.#getProcess();
    const thread = process?.noteCall(isAsync, parameters, this.site, site) ?? FIRST_THREAD;
    return new Call(this.#getProcess, thread, new RunningCall(name, process?.findCaller(site)));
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
    this.#openLine = this.#getProcess()?.addLine(description, this.#thread, this.#call);
  }

  /** Begins a statement that a compiler has added. Its values belong to no line. */
  skip(): void {
    this.resume(undefined);
    this.#openLine = undefined;
  }

  suspend(awaited: unknown): unknown {
    this.#isSuspended = true;
    this.#getProcess()?.noteAwait(this.#thread, this.#openLine);
    this.#leaveStack();
    return awaited;
  }

  resume(result: unknown): unknown {
    if (this.#isSuspended) {
      this.#getProcess()?.noteAwait(this.#thread, undefined);
      this.#getProcess()?.resume(this.#call);
    }
    this.#isSuspended = false;
    return result;
  }

  /** A generator leaves the stack at a `yield`. */
  leave(yielded: unknown): unknown {
    this.#leaveStack();
    return yielded;
  }

  reenter(result: unknown): unknown {
    const process = this.#getProcess();
    this.#below = process?.running;
    if (process !== undefined) process.running = this.#call;
    return result;
  }

  /** Returns `operand`. The other arguments are hooks that must run after it has been evaluated. */
  after(operand: unknown): unknown {
    return operand;
  }

  /**
   * @param name - the variable or private field at which the path starts, or "" for a local variable
   * @param read - returns the owner of that name, its value, and the keys that are followed from there
   */
  access(kind: AccessKind, name: string, read: () => readonly unknown[]): void {
    // A late iteration of a long loop is kept only if it writes the missing value, so skip its reads.
    if (this.#openLine === undefined || (this.#openLine.isSurplus && !isWrite({ kind }))) return;
    try {
      this.#getProcess()?.addAccess(this.#openLine, kind, name, read());
    } catch {
      // As in `#print`.
    }
  }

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

  value(name: string, read: () => unknown): boolean {
    const text = this.#print(read);
    if (text !== null && this.#openLine !== undefined)
      this.#getProcess()?.addValue(this.#openLine, name, text);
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
    const process = this.#getProcess();
    if (process !== undefined) process.running = this.#below;
    this.#below = undefined;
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
