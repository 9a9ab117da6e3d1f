/** Maelstrom's errors. A handler throws one to reply with it, and `node.rpc` rejects with one. */
import { warnOnce } from "../log/warn-once.ts";
import type { Json } from "../message.ts";
import { isCallError, markCallError } from "./call-error.ts";
import { type ErrorName, errorDefinition } from "./registry.ts";

/**
 * The body of an error reply.
 * @category Handling errors
 */
export interface ErrorBody {
  readonly type: "error";
  readonly in_reply_to: number;
  readonly code: number;
  readonly text?: string;
  // `undefined` is needed for `text` to compile when `exactOptionalPropertyTypes` is off (the default).
  readonly [field: string]: Json | undefined;
}

/**
 * Additional, application-defined fields of an error body.
 * @category Handling errors
 */
export type ErrorFields = { readonly [field: string]: Json };

/**
 * Why a call of `node.rpc` ended without a reply, and which call it was.
 * @category Handling errors
 */
export interface NoReply {
  /**
   * - `timeout`: no reply arrived within `timeoutMs`. A retry may succeed.
   * - `input-ended`: the node's input is closed. No retry can succeed.
   * - `node-stopped`: the node was stopped. No retry can succeed.
   */
  readonly reason: "timeout" | "input-ended" | "node-stopped";
  /** The `type` of the request. */
  readonly requestType: string;
  /** The node or service that the request was addressed to. */
  readonly dest: string;
}

// A process may hold two copies of this package, for example when a bundled server runs in the simulator.
// The copies have different prototypes, but share a symbol from the global registry.
const BRAND: symbol = Symbol.for("@gossip-glomers/protocol/RpcError");

/**
 * An error with one of Maelstrom's codes, or with a custom code of 1000 or more.
 *
 * @example
 * ```ts
 * // An error that a handler throws becomes its reply.
 * node.on(gCounter.add, ({ delta }) => {
 *   if (delta < 0) throw RpcError.malformedRequest("this counter only grows");
 * });
 * ```
 * @category Handling errors
 */
export class RpcError extends Error {
  override readonly name: string = "RpcError";
  readonly code: number;
  /** The name of the code, or `unknown`. */
  readonly codeName: ErrorName;
  /** Whether this copy of the request is guaranteed to have had no effect. A duplicate may have had one. */
  readonly definite: boolean;
  /** An optional description for humans. */
  readonly text: string | undefined;
  readonly fields: ErrorFields;
  /**
   * Set only if this node's own `rpc` gave up waiting. It is never sent, so it distinguishes a local timeout
   * from an error reply with the same code 0.
   */
  declare readonly noReply?: NoReply;

  /**
   * @param fields Additional keys of the body. They cannot override the standard keys.
   * @throws {TypeError} if the code is not an integer, as in `new RpcError("abort")`.
   */
  constructor(code: number, text?: string, fields: ErrorFields = {}) {
    if (!Number.isInteger(code)) {
      throw new TypeError(`RpcError: the code must be an integer, such as 14 for abort, not ${String(code)}`);
    }
    const { name, definite } = errorDefinition(code);
    super(text === undefined ? `${name} (${code})` : `${name} (${code}): ${text}`);
    this.code = code;
    this.codeName = name;
    this.definite = definite;
    this.text = text;
    this.fields = fields;
  }

  // The brand is on the prototype, because defining it on every instance is slow.
  static {
    Object.defineProperty(RpcError.prototype, BRAND, { value: true });
  }

  /**
   * Makes `instanceof RpcError` also accept errors from other copies of this package. For a subclass,
   * `instanceof` checks the prototype chain as usual.
   */
  static override [Symbol.hasInstance](value: unknown): boolean {
    // biome-ignore lint/complexity/noThisInStatic: `this` may be a subclass
    return this === RpcError ? isRpcError(value) : Function.prototype[Symbol.hasInstance].call(this, value);
  }

  /**
   * Parses an error reply. Like Maelstrom, it accepts any body: without an integer code, the error is unknown
   * and indefinite, and gets the code −1.
   *
   * The result has no stack trace. Error replies are routine (a failed `cas`), the trace would only show the
   * receive loop, and capturing it costs ten times as much as the rest of handling a reply.
   */
  static fromBody(body: object): RpcError {
    const copy: { readonly [field: string]: unknown } = { ...body };
    const { type: _type, in_reply_to: _inReplyTo, msg_id: _msgId, code, text, ...fields } = copy;
    const { stackTraceLimit } = Error;
    Error.stackTraceLimit = 0;
    const error = new RpcError(
      typeof code === "number" && Number.isInteger(code) ? code : -1,
      typeof text === "string" ? text : undefined,
      fields as ErrorFields,
    );
    Error.stackTraceLimit = stackTraceLimit;
    return markCallError(error);
  }

  /** Builds the error reply to the request with the given `msg_id`. */
  toBody(inReplyTo: number): ErrorBody {
    return {
      ...this.fields,
      type: "error",
      in_reply_to: inReplyTo,
      code: this.code,
      ...(this.text === undefined ? {} : { text: this.text }),
    };
  }

  /** No reply arrived in time; the operation may or may not have happened. */
  static timeout(text: string): RpcError {
    return new RpcError(0, text);
  }

  /** The destination does not exist. */
  static nodeNotFound(text: string): RpcError {
    return new RpcError(1, text);
  }

  /** The node does not support this type of request. */
  static notSupported(text: string): RpcError {
    return new RpcError(10, text);
  }

  /** The node did nothing, and a retry may succeed. Never use this if the operation may have happened. */
  static temporarilyUnavailable(text: string): RpcError {
    return new RpcError(11, text);
  }

  /** The request violates its schema. */
  static malformedRequest(text: string): RpcError {
    return new RpcError(12, text);
  }

  /** An unexpected error occurred; the operation may or may not have happened. */
  static crash(text: string): RpcError {
    return new RpcError(13, text);
  }

  /** The operation was aborted and has no effect. */
  static abort(text: string): RpcError {
    return new RpcError(14, text);
  }

  /** The key does not exist. */
  static keyDoesNotExist(text: string): RpcError {
    return new RpcError(20, text);
  }

  /** The key already exists. */
  static keyAlreadyExists(text: string): RpcError {
    return new RpcError(21, text);
  }

  /** A precondition is not met, such as the expected value of a compare-and-set. */
  static preconditionFailed(text: string): RpcError {
    return new RpcError(22, text);
  }

  /** The transaction was aborted because it conflicts with another one. */
  static txnConflict(text: string): RpcError {
    return new RpcError(30, text);
  }
}

/**
 * Whether a value is an `RpcError` from any copy of this package. Never throws.
 *
 * @example
 * ```ts
 * try {
 *   await node.rpc("n1", gCounter.add, { delta: 1 });
 * } catch (error) {
 *   // After an indefinite error, such as a timeout, the add may have happened.
 *   if (!isRpcError(error) || !error.definite) throw error;
 *   await node.rpc("n2", gCounter.add, { delta: 1 });
 * }
 * ```
 * @category Handling errors
 */
export function isRpcError(value: unknown): value is RpcError;
export function isRpcError(value: unknown, code?: unknown, array?: unknown): boolean {
  // `errors.filter(isRpcError)` passes an index and the array.
  if (code !== undefined && array === undefined) {
    // biome-ignore lint/style/noRestrictedGlobals: there is no node to log to.
    warnOnce(console, "isRpcError ignores its second argument. Compare error.code as well.");
  }
  try {
    return typeof value === "object" && value !== null && BRAND in value;
  } catch {
    // A proxy's `has` trap may throw.
    return false;
  }
}

/**
 * Rethrows the error of a call as the handler's own, so that the client gets it unchanged.
 *
 * Otherwise, a definite error that escapes a handler reaches the client as error 13, which is indefinite. Use
 * this function only if the failed call was the handler's first attempt to change anything, as in a proxy.
 *
 * The error covers only the copy of the request that caused it. If the network can duplicate messages, another copy
 * may take effect. Then forward a write's error only if the receiver gives every copy the same reply.
 *
 * @example
 * ```ts
 * // If the key is missing, the client gets error 20 from lin-kv.
 * node.on(linKvWorkload.read, ({ key }) => node.rpc("lin-kv", kv.read, { key }).catch(forwardError));
 * ```
 * @category Handling errors
 */
export function forwardError(error: unknown): never {
  if (!isRpcError(error) || !error.definite || !isCallError(error)) throw error;
  // Throw a copy, because other handlers may await the same call, and may have changed something.
  throw new RpcError(error.code, error.text, error.fields);
}
