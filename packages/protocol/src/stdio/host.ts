/**
 * Lets a simulator receive a node's exceptions as data. Otherwise it would see only the program's stdin,
 * stdout and stderr. The simulator defines a global function under a `Symbol.for` key, so every copy of this
 * package can find it.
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
