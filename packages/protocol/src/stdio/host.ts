/**
 * A simulator that runs a whole program sees only its stdin, stdout and stderr. To get the node's exceptions as data,
 * it defines a global function under a symbol from the global registry, which every copy of this package shares.
 */
import type { Runtime } from "../runtime.ts";

/** The methods that a host adds to the runtime of a process. */
export type HostHooks = Required<Pick<Runtime, "reportException" | "noteErrorReply">>;

/** Programs may use an older copy of this package, so the key and the hooks must never change. */
const CONNECT_KEY: symbol = Symbol.for("@gossip-glomers/protocol/connectToHost");

/** Returns undefined in a real process. */
export function connectToHost(): HostHooks | undefined {
  const connect: (() => HostHooks) | undefined = Reflect.get(globalThis, CONNECT_KEY);
  return connect?.();
}
