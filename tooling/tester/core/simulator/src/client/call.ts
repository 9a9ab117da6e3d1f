/** Typed RPCs (MAELSTROM.md 7.2), and the mapping from their errors to operation outcomes (7.4). */

import { type Check, type Definition, isRpcError, RpcError, type Violation } from "@gossip-glomers/protocol";
import {
  type ExactJson,
  type ExactRecord,
  keyword,
  type Nanoseconds,
  type OperationException,
  printExactJson,
  schemaView,
  withField,
} from "@gossip-glomers/trace";
import type { Completion, ErrorHandling, Exact, ValidatedReply } from "../run/workload.ts";
import { type NetworkClient, RpcTimeout } from "./network-client.ts";

/**
 * The reply violates its schema. Even an extra key is a violation. Maelstrom treats a malformed reply as no
 * reply (MAELSTROM.md 7.2).
 */
export class MalformedReply extends Error {
  override readonly name: string = "MalformedReply";
  readonly violation: Violation;
  readonly reply: ExactJson;

  constructor(node: string, request: ExactJson, reply: ExactJson, violation: Violation) {
    const location = violation.path === "" ? "the body" : `${violation.path} in the body`;
    super(
      `Malformed RPC response. ${node} was sent the request\n\n${printExactJson(request)}\n\n` +
        `and answered\n\n${printExactJson(reply)}\n\n` +
        `This is malformed because ${location} ${violation.message}; ` +
        "replies have exactly the fields of their schema",
    );
    this.violation = violation;
    this.reply = reply;
  }
}

/**
 * Sends a request to `node` and returns the validated reply.
 *
 * @param typeFirst - see `Workload.typeFirst`
 * @throws {RpcError} if the reply is an error. Errors have no schema, so extra keys or a missing code are
 * accepted.
 * @throws {MalformedReply} if the reply violates the definition's schema
 * @throws {RpcTimeout} if no reply arrives within `timeout`
 */
export async function call<Request extends object, Reply extends object>(
  client: NetworkClient,
  node: string,
  definition: Definition<Request, Reply>,
  payload: NoInfer<Exact<Request>> & ExactRecord,
  timeout: Nanoseconds,
  typeFirst = false,
): Promise<ValidatedReply<Reply>> {
  const fields: ExactRecord = payload;
  const { type } = definition;
  const request: ExactRecord = typeFirst ? { type, ...fields } : withField(fields, "type", type);
  const body = await client.request(node, request, timeout);
  return parseReply(node, definition, request, body);
}

/**
 * Validates the reply to `request`.
 * @throws {RpcError} if the reply is an error
 * @throws {MalformedReply} if the reply violates the definition's schema
 */
export function parseReply<Request extends object, Reply extends object>(
  node: string,
  definition: Definition<Request, Reply>,
  request: ExactRecord,
  body: ExactRecord,
): ValidatedReply<Reply> {
  if (body.type === "error") throw RpcError.fromBody(body);
  const violation = findViolation(body, definition);
  if (violation !== null) {
    throw new MalformedReply(node, { ...request, msg_id: body.in_reply_to ?? null }, body, violation);
  }
  return { reply: castToReply<Reply>(body), body };
}

function findViolation(
  body: ExactRecord,
  definition: { replyType: string; checkReply: Check | null },
): Violation | null {
  if (body.type !== definition.replyType) {
    return { path: "/type", message: `must be ${JSON.stringify(definition.replyType)}` };
  }
  return definition.checkReply?.(schemaView(body)) ?? null;
}

/**
 * This is the only place where we cast untyped data. The cast is safe: the caller validated `body` against
 * the schema, and `Reply` is generated from that schema.
 */
function castToReply<Reply>(body: ExactRecord): Exact<Reply> {
  return body as Exact<Reply>;
}

/** A completion, plus the exception if the workload's client threw one that it does not handle. */
export interface Outcome extends Completion {
  readonly exception?: OperationException;
}

/**
 * Maps an error thrown by a client to the outcome of its operation. The outcome is `fail` if the operation
 * definitely did not take effect, or has no effect anyway (`idempotent`). Otherwise it is `info`: the
 * operation may have taken effect, or may still do so.
 */
export function classifyError(error: unknown, f: string, handling: ErrorHandling): Outcome {
  if (handling.kind === "none") return toExceptionOutcome(error);
  const isIdempotent = handling.idempotent.has(f);
  if (error instanceof RpcTimeout) {
    return { type: isIdempotent ? "fail" : "info", error: keyword("net-timeout") };
  }
  if (isRpcError(error)) {
    return {
      type: error.definite || isIdempotent ? "fail" : "info",
      error: [keyword(error.codeName), error.text ?? null],
    };
  }
  return toExceptionOutcome(error);
}

/** Builds Jepsen's record of an unhandled exception. */
function toExceptionOutcome(error: unknown): Outcome {
  const message = error instanceof Error ? error.message : String(error);
  return {
    type: "info",
    error: `indeterminate: ${message}`,
    exception: { class: getExceptionClass(error), message },
  };
}

/** Errors caused by a node get the same class as in Maelstrom, so that the counts by class agree. */
function getExceptionClass(error: unknown): string {
  const isCausedByNode = error instanceof RpcTimeout || error instanceof MalformedReply || isRpcError(error);
  if (isCausedByNode) return "clojure.lang.ExceptionInfo";
  return error instanceof Error ? error.name : typeof error;
}
