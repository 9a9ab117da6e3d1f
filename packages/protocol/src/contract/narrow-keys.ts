/** Maelstrom's schemas allow any JSON as a key, although its clients send only integers. */
import type { Contract, Definition, MaelstromDefinition } from "../definition.ts";
import type { Json } from "../message.ts";
import type { Violation } from "../violation.ts";
import { extendCheck } from "./type-guard.ts";

type KeyedRequest = { readonly key: Json } | { readonly txn: readonly (readonly [string, Json, Json])[] };

/** A contract whose requests all have a key or a transaction. */
export type KeyedContract = { readonly [type: string]: Definition<KeyedRequest, object> };

/** The contract `C`, with keys of type `Key` in its requests. */
export type WithKeys<C, Key> = {
  readonly [Type in keyof C]: C[Type] extends MaelstromDefinition<infer Request, infer Reply, infer ReplyType>
    ? MaelstromDefinition<RequestWithKeys<Request, Key>, Reply, ReplyType>
    : never;
};

type RequestWithKeys<Request, Key> = Request extends { readonly txn: readonly (infer MicroOp)[] }
  ? { readonly txn: readonly MicroOpWithKey<MicroOp, Key>[] }
  : { readonly [Field in keyof Request]: Field extends "key" ? Key : Request[Field] };

type MicroOpWithKey<MicroOp, Key> = MicroOp extends readonly [infer F, Json, infer Value]
  ? readonly [F, Key, Value]
  : never;

/**
 * Narrows the keys of `linKvWorkload`, `txnListAppend` or `txnRwRegister`. A request with any other key gets
 * error 12.
 *
 * @throws {TypeError} if `isKey` is not a function.
 *
 * @example
 * ```ts
 * const workload = narrowKeys(linKvWorkload, (key) => typeof key === "number");
 * const values = new Map<number, Json>();
 * node.on(workload.write, ({ key, value }) => {
 *   values.set(key, value);
 * });
 * ```
 * @category Workloads and services
 */
export function narrowKeys<C extends KeyedContract, Key extends Json>(
  contract: C,
  isKey: (key: Json) => key is Key,
): WithKeys<C, Key>;
export function narrowKeys(contract: KeyedContract, isKey: (key: Json) => boolean): Contract {
  if (typeof isKey !== "function") {
    throw new TypeError('narrowKeys: expected a type guard, such as (key) => typeof key === "number"');
  }
  const entries = Object.entries(contract).map(([type, definition]) => {
    const checkRequest = extendCheck(definition.checkRequest, (request: KeyedRequest) =>
      findKeyViolation(type, request, isKey),
    );
    return [type, { ...definition, checkRequest }];
  });
  return Object.fromEntries(entries);
}

function findKeyViolation(
  type: string,
  request: KeyedRequest,
  isKey: (key: Json) => boolean,
): Violation | null {
  const message = "must be a key of the type that this node serves";
  // A request may have additional fields, so `txn` alone does not make it a transaction.
  if (type === "txn" && "txn" in request) {
    const index = request.txn.findIndex(([, key]) => !isKey(key));
    return index === -1 ? null : { path: `/txn/${index}/1`, message };
  }
  return "key" in request && isKey(request.key) ? null : { path: "/key", message };
}
