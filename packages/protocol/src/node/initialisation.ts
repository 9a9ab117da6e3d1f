/**
 * Handles `init`, which gives a node its identity.
 *
 * `init` is idempotent: a duplicate gets the same reply, because its sender may have missed the first one.
 * An `init` with a different identity is rejected.
 */
import { RpcError } from "../error/rpc-error.ts";
import type { InitRequest } from "../generated/payloads.ts";
import type { Logger } from "../log/logger.ts";
import { isThenable } from "./thenable.ts";

/**
 * Runs once a node knows its ID, before it sends `init_ok`.
 * @category Handling requests
 */
export type InitHook = () => void | Promise<void>;

interface Identity {
  readonly id: string;
  readonly nodeIds: readonly string[];
  readonly peers: readonly string[];
}

export class Initialisation {
  readonly #log: Logger;
  readonly #hooks: InitHook[] = [];
  /** Set before the hooks run. Cleared if a hook fails, so that `init` can be retried. */
  #identity: Identity | undefined;
  /** Defined while asynchronous hooks are running. A duplicate `init` waits for it, too. */
  #pendingHooks: Promise<void> | undefined;

  constructor(log: Logger) {
    this.#log = log;
  }

  /** @throws {Error} before `init` has arrived. */
  get identity(): Identity {
    if (this.#identity === undefined) {
      throw new Error(
        "node: id, nodeIds and peers are unknown before init; use them in onInit or in a handler",
      );
    }
    return this.#identity;
  }

  get hasIdentity(): boolean {
    return this.#identity !== undefined;
  }

  /** @throws {Error} if `init` has already arrived. */
  addHook(hook: InitHook): void {
    if (this.hasIdentity) {
      throw new Error("node.onInit: init has already arrived; register hooks before the node runs");
    }
    if (typeof hook !== "function") {
      this.#log.warn("node.onInit: the hook must be a function; pass the function itself, not its result.");
    }
    this.#hooks.push(hook);
  }

  /** Returns, or resolves, when `init_ok` may be sent. */
  handleInit({ node_id: id, node_ids: nodeIds }: InitRequest): void | Promise<void> {
    const identity = { id, nodeIds: [...nodeIds], peers: nodeIds.filter((nodeId) => nodeId !== id) };
    if (this.#identity === undefined) return this.#initialise(identity);
    if (!isSameIdentity(this.#identity, identity)) {
      throw RpcError.preconditionFailed(`init: conflicts with the earlier init of ${this.#identity.id}`);
    }
    this.#log.warn(`${id} received a duplicate init, and replies again.`);
    return this.#pendingHooks;
  }

  #initialise(identity: Identity): Promise<void> | undefined {
    this.#identity = identity;
    try {
      this.#pendingHooks = this.#runHooksFrom(0)?.then(
        () => {
          this.#pendingHooks = undefined;
        },
        (error) => this.#resetAndRethrow(error),
      );
    } catch (error) {
      this.#resetAndRethrow(error);
    }
    return this.#pendingHooks;
  }

  #resetAndRethrow(error: unknown): never {
    this.#identity = undefined;
    this.#pendingHooks = undefined;
    throw error;
  }

  /** Runs the hooks in order. Stays synchronous, and returns undefined, unless a hook returns a promise. */
  #runHooksFrom(start: number): Promise<void> | undefined {
    for (let index = start; index < this.#hooks.length; index++) {
      const result = this.#hooks[index]?.();
      if (isThenable(result)) return Promise.resolve(result).then(() => this.#runHooksFrom(index + 1));
    }
    return undefined;
  }
}

function isSameIdentity(a: Identity, b: Identity): boolean {
  return a.id === b.id && JSON.stringify(a.nodeIds) === JSON.stringify(b.nodeIds);
}
