type Reject = (error: unknown) => void;

/**
 * The promise of an `rpc` or a `quorum`. It records whether anyone has subscribed to it, so that the node can report
 * an ignored failure. An unhandled rejection would do that too, but may end the process.
 *
 * `await`, `then`, `catch`, `finally` and `Promise.all` all read a promise's `constructor` (ECMA-262, PromiseResolve
 * and SpeciesConstructor), so a getter sees every subscription. It returns `Promise`, which keeps `await` on its native
 * path. Overriding `then` instead would delay each `await` by two microtasks, and cut async stack traces.
 */
export class CallPromise<T> extends Promise<T> {
  #isObserved = false;
  #listener: Reject | undefined;

  static {
    Object.defineProperty(CallPromise.prototype, "constructor", {
      get(this: object) {
        if (#isObserved in this) this.#isObserved = true;
        return Promise;
      },
    });
  }

  constructor(executor: (resolve: (value: T) => void, reject: Reject) => void) {
    let resolve!: (value: T) => void;
    let reject!: Reject;
    super((resolveNative, rejectNative) => {
      resolve = resolveNative;
      reject = rejectNative;
    });
    const fail: Reject = (error) => {
      // Attach the rejection handler only on failure, so that successful calls do not pay for it.
      if (!this.#isObserved) {
        this.catch((reason) => this.#listener?.(reason));
        this.#isObserved = false;
      }
      reject(error);
    };
    try {
      executor(resolve, fail);
    } catch (error) {
      fail(error);
    }
  }

  get isObserved(): boolean {
    return this.#isObserved;
  }

  /** Calls `listener` if the promise rejects before anyone subscribes. Call it right after the constructor. */
  watchRejection(listener: Reject): void {
    this.#listener = listener;
  }
}
