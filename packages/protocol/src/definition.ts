/**
 * A definition associates a request type with the shapes of its request and reply, both for the compiler and
 * at run time.
 *
 * The definitions of Maelstrom's messages are generated from `schema/`. Use `message` to define your own.
 */

/** The place where a body violates its schema, and what was expected there. */
export interface Violation {
  /** A JSON Pointer (RFC 6901) into the body, such as `/delta`. Empty for the body itself. */
  readonly path: string;
  /** The expectation, such as `must be integer`. */
  readonly message: string;
}

/** Validates a body. Returns the first violation, or null if the body is valid. */
export type Check = (body: unknown) => Violation | null;

/**
 * One type of request and its reply.
 *
 * `Request` and `Reply` are payloads: bodies without `type`, `msg_id` and `in_reply_to`.
 */
export interface Definition<Request extends object, Reply extends object> {
  readonly type: string;
  readonly replyType: string;
  /** Requests may have additional keys, so that a newer client can talk to an older node. */
  readonly checkRequest: Check | null;
  /** Replies may not have additional keys, because Maelstrom rejects them (MAELSTROM.md 7.2). */
  readonly checkReply: Check | null;
  /** A phantom field that carries the payload types. It never exists at run time. */
  readonly "~types"?: { readonly request: Request; readonly reply: Reply };
}

/** The payload of a definition's request. */
export type RequestOf<D> = D extends Definition<infer Request, infer _> ? Request : never;

/** The payload of a definition's reply. */
export type ReplyOf<D> = D extends Definition<infer _, infer Reply> ? Reply : never;

/** The definitions of a workload or service, by request type. */
export type Contract = { readonly [type: string]: Definition<object, object> };

export interface MessageOptions {
  /** The `type` of the reply. Default: the request's type followed by `_ok`. */
  readonly replyType?: string;
  readonly checkRequest?: Check;
  readonly checkReply?: Check;
}

/**
 * Defines a custom message, such as gossip between peers.
 *
 *     const gossip = message<{ readonly seen: readonly number[] }>("gossip");
 *
 * Payloads are not validated unless you pass checks, since sender and receiver are the same program.
 */
export function message<Request extends object, Reply extends object = Record<string, never>>(
  type: string,
  options: MessageOptions = {},
): Definition<Request, Reply> {
  return {
    type,
    replyType: options.replyType ?? `${type}_ok`,
    checkRequest: options.checkRequest ?? null,
    checkReply: options.checkReply ?? null,
  };
}

/** Returns why a body is not a valid reply for a definition, or null if it is one. */
export function findReplyViolation(
  { replyType, checkReply }: Definition<object, object>,
  body: { readonly type?: unknown },
): Violation | null {
  if (body.type !== replyType) return { path: "/type", message: `must be ${JSON.stringify(replyType)}` };
  return checkReply?.(body) ?? null;
}

/** Formats a violation for an error's text: `/delta must be integer`. */
export function formatViolation(violation: Violation | null): string {
  if (violation === null) return "must be valid";
  return `${violation.path || "the body"} ${violation.message}`;
}
