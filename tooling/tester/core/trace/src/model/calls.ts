/**
 * Pairs invocations with completions. A process performs one operation at a time, so a completion belongs to
 * the latest invocation of its process.
 */
import type { Operation } from "../operation.ts";

/** One client operation. `completion` is null if the operation is still pending when the history ends. */
export interface Call {
  readonly invocation: Operation;
  readonly completion: Operation | null;
}

interface MutableCall {
  readonly invocation: Operation;
  completion: Operation | null;
}

/**
 * Visits the client operations in history order.
 *
 * @param onInvocation returns the state to keep until the operation completes
 * @param onCompletion gets that state, or undefined if the invocation is missing, as in a truncated history
 */
export function followCalls<State>(
  history: readonly Operation[],
  onInvocation: (invocation: Operation) => State,
  onCompletion: (completion: Operation, state: State | undefined) => void,
): void {
  const inFlight = new Map<number, State | undefined>();
  for (const operation of history) {
    const { process, type } = operation;
    if (process === "nemesis") continue;
    if (type === "invoke") {
      // If the process's previous operation has not completed, it never will.
      inFlight.set(process, onInvocation(operation));
    } else {
      const state = inFlight.get(process);
      // The entry is kept, because constantly deleting and adding keys makes a `Map` slow.
      inFlight.set(process, undefined);
      onCompletion(operation, state);
    }
  }
}

/** Returns the client operations in invocation order. Ignores completions that have no invocation. */
export function pairCalls(history: readonly Operation[]): readonly Call[] {
  const calls: Call[] = [];
  followCalls<MutableCall>(
    history,
    (invocation) => {
      const call = { invocation, completion: null };
      calls.push(call);
      return call;
    },
    (completion, call) => {
      if (call !== undefined) call.completion = completion;
    },
  );
  return calls;
}

/**
 * Adds an `:info` completion to each open invocation, because the operation may have taken effect. The
 * completion reuses the invocation's index, because a report can only point to entries in the original
 * history.
 *
 * @returns the same array if no invocation is open
 */
export function completeOpenCalls(history: readonly Operation[]): readonly Operation[] {
  const open = pairCalls(history).filter(({ completion }) => completion === null);
  if (open.length === 0) return history;
  return [...history, ...open.map(({ invocation }): Operation => ({ ...invocation, type: "info" }))];
}

/** Whether a call is marked as one of the reads that end a run. A history may mark either entry. */
export function isMarkedFinal({ invocation, completion }: Call): boolean {
  return invocation.final === true || completion?.final === true;
}
