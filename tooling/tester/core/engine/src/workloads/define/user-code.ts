/**
 * Calls the functions in a workload definition. These are user code, so we do not trust them. Any problem
 * becomes a `WorkloadError` that points to the user's source line.
 */
import { isMutationError, printCanonically } from "@gossip-glomers/checkers";
import { ForbiddenCall, runDeterministically } from "./determinism.ts";
import {
  type CodeRole,
  createWorkloadError,
  type DefinitionPath,
  type Locate,
  WorkloadError,
} from "./workload-error.ts";

/** The function that is being called. */
let running: UserFunction | null = null;

/** A one-element array that holds the running call's id, or 0 between calls. */
let runningCall: Int32Array = new Int32Array(1);
let lastCallId = 0;

/** Ids wrap around here, so that they remain small integers for V8. */
const MAX_CALL_ID = 2 ** 30 - 1;

/**
 * From now on, stores the running call's id in `shared[0]`. Another thread can watch the id to detect a stuck
 * call.
 */
export function publishRunningCall(shared: Int32Array): void {
  runningCall = shared;
}

/**
 * Builds the error for a stuck workload function, or returns null if no function is running. Call this from
 * the stuck thread's interrupt handler, while the function is still on the stack.
 */
export function explainStuckWorkload(limitSeconds: number): WorkloadError | null {
  return running?.explainStuck(limitSeconds) ?? null;
}

/** Wraps one function of the user's definition. An empty `part` path stands for a file's top-level code. */
export class UserFunction {
  readonly #locate: Locate;
  readonly #part: DefinitionPath;
  readonly #role: CodeRole;

  constructor(locate: Locate, part: DefinitionPath, role: CodeRole = "workload") {
    this.#role = role;
    this.#locate = locate;
    this.#part = part;
  }

  /**
   * Creates the error for a wrong result. `problem` completes a sentence that begins with the function's
   * name.
   */
  mistake(problem: string, ...notes: readonly string[]): WorkloadError {
    return createWorkloadError(this.#locate, { role: this.#role, part: this.#part, problem, notes });
  }

  explainStuck(limitSeconds: number): WorkloadError {
    const loading = this.#role === "workload" ? "file does not finish loading" : "does not finish loading";
    const symptom = this.#part.length === 0 ? loading : "does not return";
    return createWorkloadError(this.#locate, {
      role: this.#role,
      part: this.#part,
      problem: `${symptom}, and is probably in an endless loop`,
      notes: [`If it only needs more than ${limitSeconds} s, set GLOMERS_STEP_SECONDS.`],
      cause: captureDeepStack(),
    });
  }

  /** Marks the function as running during `action`, so that an endless loop is attributed to it. */
  watch<Result>(action: () => Result): Result {
    // Calls nest when one file imports another. Publish only the outermost call's id.
    const outer = running;
    running = this;
    lastCallId = (lastCallId % MAX_CALL_ID) + 1;
    if (outer === null) runningCall[0] = lastCallId;
    try {
      return action();
    } finally {
      running = outer;
      if (outer === null) runningCall[0] = 0;
    }
  }

  /** @param describeArguments - completes "It was called with …" */
  call(action: () => unknown, describeArguments: () => string): unknown {
    let result: unknown;
    try {
      result = this.watch(action);
    } catch (error) {
      if (error instanceof WorkloadError) throw error;
      throw explainThrown(
        this.#locate,
        this.#part,
        error,
        [`It was called with ${describeArguments()}.`],
        this.#role,
      );
    }
    if (!(result instanceof Promise)) return result;
    // A rejection would otherwise end the process before this mistake is printed.
    result.catch(() => {});
    throw this.mistake(
      "returned a promise",
      "It must return its result immediately: remove async and await.",
    );
  }

  /**
   * Calls the function twice, with the clock and `Math.random` disabled, and throws if the results differ.
   * This catches functions that keep a counter, or use `node:crypto`.
   */
  callPure(action: () => unknown, describeArguments: () => string): unknown {
    return runDeterministically(() => {
      const first = this.call(action, describeArguments);
      const firstText = printData(first);
      const second = this.call(action, describeArguments);
      const secondText = printData(second);
      if (firstText === null || secondText === null || firstText === secondText) return first;
      throw this.mistake(
        `returned ${quote(first)} and then ${quote(second)} for the same arguments`,
        `It must depend on its arguments alone, or a seed would not repeat its run. ${SEEDED_ALTERNATIVES}`,
      );
    });
  }
}

/**
 * V8 records only ten frames by default. The interrupt handler and library code can fill those, and hide the
 * workload's own frame.
 */
const STUCK_STACK_FRAMES = 100;

function captureDeepStack(): Error {
  const { stackTraceLimit } = Error;
  Error.stackTraceLimit = STUCK_STACK_FRAMES;
  const error = new Error("stuck");
  Error.stackTraceLimit = stackTraceLimit;
  return error;
}

const SEEDED_ALTERNATIVES = "generate gets `random` for random numbers, and `index` for a unique one.";

/** Explains an error that the workload's code threw. */
export function explainThrown(
  locate: Locate,
  part: DefinitionPath,
  cause: unknown,
  notes: readonly string[] = [],
  role: CodeRole = "workload",
): WorkloadError {
  if (cause instanceof ForbiddenCall) {
    const advice = `With it, a seed would not repeat its run. ${SEEDED_ALTERNATIVES}`;
    return createWorkloadError(locate, {
      role,
      part,
      problem: `calls ${cause.call}`,
      notes: [advice],
      cause,
    });
  }
  if (part.length > 0 && isMutationError(cause)) {
    const problem = "changes one of its arguments";
    const advice =
      "Arguments are used again, so they are frozen. Change a copy: [...list, item], { ...object, key: value }, " +
      "list.toSorted() or new Map(map).set(key, value).";
    return createWorkloadError(locate, { role, part, problem, notes: [...notes, advice], cause });
  }
  const thrown = cause instanceof Error ? `${cause.name}: ${cause.message}` : quote(cause);
  return createWorkloadError(locate, { role, part, problem: `threw ${thrown}`, notes, cause });
}

const MAX_QUOTE_CHARS = 200;

/** Prints a value for an error message. */
export function quote(value: unknown): string {
  const text = printData(value);
  if (text === null) return typeof value === "function" ? "a function" : "an object that is not plain data";
  return text.length <= MAX_QUOTE_CHARS ? text : `${text.slice(0, MAX_QUOTE_CHARS)}…`;
}

/**
 * Returns null if the value contains a function, an instance of a class or a cycle. A deeply nested value may
 * also get null, if it overflows the stack.
 */
function printData(value: unknown): string | null {
  try {
    return printCanonically(value);
  } catch {
    return null;
  }
}
