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

  static {
    Object.defineProperty(CallPromise.prototype, "constructor", {
      get(this: object) {
        if (#isObserved in this) this.#isObserved = true;
        return Promise;
      },
    });
  }

  get isObserved(): boolean {
    return this.#isObserved;
  }

  /** Calls `listener` on rejection, without counting as a subscriber. Call it before handing out the promise. */
  watchRejection(listener: (error: unknown) => void): void {
    this.catch(listener);
    this.#isObserved = false;
  }
}
