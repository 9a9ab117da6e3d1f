/** The types of request handlers, derived from the definitions that they serve. */

import type { DeepReadonly } from "../deep-readonly.ts";
import type { Contract, Definition, MaelstromDefinition, SchemaDefinition } from "../definition.ts";
import type { Message } from "../message.ts";

/**
 * A request's metadata.
 * @category Handling requests
 */
export interface RequestContext {
  /** The sender: a client (`c3`) or a node (`n1`). */
  readonly src: string;
  /** The request's `msg_id`, or undefined for a one-way message. */
  readonly msgId: number | undefined;
  /** The whole message, as received. */
  readonly message: Message;
}

/**
 * The accidental results of a one-line handler: `set.add(x)`, `map.set(k, v)`, `list.push(x)` or
 * `set.delete(x)`. Other objects are left out, so that a field which the reply must not have is still a
 * compile error.
 */
export type IncidentalResult = ReadonlySet<unknown> | ReadonlyMap<unknown, unknown> | number | boolean;

/**
 * The reply's payload. A handler need not return one if the reply has no required fields (`broadcast_ok`).
 * @category Handling requests
 */
export type HandlerResult<Reply> =
  // biome-ignore lint/suspicious/noConfusingVoidType: a handler without `return` has the type void.
  Record<never, never> extends Reply ? Reply | ReplyWithType<Reply> | IncidentalResult | void : Reply;

/**
 * A reply with its `type` field. Its named fields stay accessible, but an index signature is dropped, because
 * it could forbid `type`.
 */
type ReplyWithType<Reply> = TypeField & {
  [Key in keyof Reply as "type" extends Key ? never : Key]: Reply[Key];
};

/** The `type` of a definition's reply: a literal for Maelstrom's messages, and `string` for any other. */
export type ReplyTypeOf<D> = D extends MaelstromDefinition<object, object, infer Type> ? Type : string;

/**
 * A handler may return the reply with its `type`, as Maelstrom's documentation writes it. Any string fits, so
 * that one handler can serve all messages with the same payloads. The pattern keeps a returned literal from
 * widening to `string`, so `compile-errors.ts` can check it.
 */
interface TypeField {
  readonly type: `${string}_ok` | (string & {});
}

/**
 * Handles one type of request, and returns the payload of the reply or a promise of it.
 *
 * The node replies only if the request has a `msg_id`, so the same handler serves `rpc` and `send`.
 * A thrown `RpcError` becomes the reply. Any other exception is logged, and the reply is error 13.
 *
 * That includes an uncaught `RpcError` from `rpc` or a key-value client. A definite one tells the client that
 * its request had no effect, even if an earlier write of the handler succeeded. So after a write, catch it and
 * throw `RpcError.crash`.
 * @category Handling requests
 */
export type Handler<D> =
  D extends SchemaDefinition<infer _RequestInput, infer Request, infer Reply, infer _ReplyOutput>
    ? HandlerFunction<Request, Reply>
    : D extends Definition<infer Request, infer Reply>
      ? HandlerFunction<Request, string extends ReplyTypeOf<D> ? Reply : Reply & Partial<TypeField>>
      : never;

/** A handler whose reply is readonly. `Handler` cannot allow that, because its callers may change the result. */
export type ReadonlyHandler<D> =
  D extends SchemaDefinition<infer _RequestInput, infer Request, infer Reply, infer _ReplyOutput>
    ? HandlerFunction<Request, DeepReadonly<Reply>>
    : D extends Definition<infer Request, infer Reply>
      ? HandlerFunction<Request, DeepReadonly<Reply>>
      : never;

type HandlerFunction<Request, Reply> = (
  request: Request,
  context: RequestContext,
) => HandlerResult<Reply> | Promise<HandlerResult<Reply>>;

/**
 * One handler for each request type of a contract. A missing handler is a compile error.
 * @category Handling requests
 */
export type Handlers<C extends Contract> = { readonly [Type in keyof C]: Handler<C[Type]> };
