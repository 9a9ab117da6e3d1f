/**
 * Stops a workload's code from using the clock or unseeded randomness, which would make runs unrepeatable.
 */

/** Thrown when a workload calls a forbidden function. The stack trace points to that call. */
export class ForbiddenCall extends Error {
  override readonly name: string = "ForbiddenCall";
  /** The function as a user writes it, such as `Math.random()`. */
  readonly call: string;

  constructor(call: string) {
    super(`${call} differs from run to run`);
    this.call = call;
  }
}

/**
 * Whether guarded functions should throw right now. They check this on every call, because a library may keep
 * a reference to them after the guard ends.
 */
let isGuarding = false;

/** Runs synchronous code in which the clock and `Math.random` throw `ForbiddenCall`. */
export function runDeterministically<Result>(action: () => Result): Result {
  const restorers = [
    replaceProperty(Math, "random", guardFunction(Math.random, "Math.random()")),
    replaceProperty(performance, "now", guardFunction(performance.now, "performance.now()")),
    replaceProperty(globalThis, "Date", guardDate(Date)),
  ];
  try {
    return withGuarding(true, action);
  } finally {
    for (const restore of restorers) restore();
  }
}

/** Lifts the guard for code that is not the workload's own, such as a package that it imports. */
export function runUnguarded<Result>(action: () => Result): Result {
  return withGuarding(false, action);
}

function withGuarding<Result>(value: boolean, action: () => Result): Result {
  const previous = isGuarding;
  isGuarding = value;
  try {
    return action();
  } finally {
    isGuarding = previous;
  }
}

function guardFunction<Original extends () => unknown>(original: Original, call: string): Original {
  return new Proxy(original, {
    apply(target, self, args) {
      if (isGuarding) throw new ForbiddenCall(call);
      return Reflect.apply(target, self, args);
    },
  });
}

/** Forbids only the forms that read the clock. `new Date(0)` and `Date.parse` are plain arithmetic. */
function guardDate(original: DateConstructor): DateConstructor {
  return new Proxy(guardFunction(original, "Date()"), {
    construct(_, args, self) {
      if (isGuarding && args.length === 0) throw new ForbiddenCall("new Date()");
      return Reflect.construct(original, args, self);
    },
    get: (_, key) => (key === "now" ? guardFunction(original.now, "Date.now()") : Reflect.get(original, key)),
  });
}

/**
 * Returns a function that undoes the replacement. An inherited property, such as `performance.now`, is
 * restored by deleting the override.
 */
function replaceProperty(owner: object, key: string, value: unknown): () => void {
  const original = Object.getOwnPropertyDescriptor(owner, key);
  Object.defineProperty(owner, key, { value, configurable: true, writable: true });
  return () => {
    if (original === undefined) Reflect.deleteProperty(owner, key);
    else Object.defineProperty(owner, key, original);
  };
}
