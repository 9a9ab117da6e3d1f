/**
 * Determines from the trace why a client's operation ended in a timeout or an exception.
 *
 * The history records only the exception's human-readable text. The messages are more precise: an operation
 * without a reply timed out, and one with a reply got an error or a body that violates the schema.
 */

import { hasMalformedReply, isTimeout } from "@gossip-glomers/checkers";
import { errorDefinition } from "@gossip-glomers/protocol/internal";
import {
  bodyField,
  findLastExchange,
  type Operation,
  printExactJson,
  type Run,
  senderOf,
  typeOf,
} from "@gossip-glomers/trace";
import { findAskedNode } from "../evidence/operations.ts";
import { abbreviateError, truncateLine } from "../wording/excerpts.ts";
import { type Phrase, phrase } from "../wording/phrase.ts";
import type { ErrorReply } from "../wording/phrases/replies.ts";
import { readQuotedReply } from "./maelstrom-text.ts";
import { findSchemaViolation } from "./schema-violation.ts";

export type Failure = "timeout" | "error-reply" | "malformed-reply" | "other";

/** Returns null if the operation succeeded, or ended in an error that its workload expects. */
export function classifyFailure(run: Run, op: Operation): Failure | null {
  if (isTimeout(run, op)) return "timeout";
  if (op.exception === undefined) return null;
  if (hasMalformedReply(op)) return "malformed-reply";
  const { request, reply } = findLastExchange(run, op);
  // A history of the real Maelstrom may not link an operation to its request.
  if (request === undefined || reply === undefined)
    return readQuotedReply(op.exception.message) === null ? "other" : "error-reply";
  if (typeOf(reply) === "error") return "error-reply";
  return findSchemaViolation(run, request, reply) === null ? "other" : "malformed-reply";
}

/**
 * Returns the name of the node that replied. The client may have contacted a different node. A history alone
 * names only the client's process, so the fallback is "The cluster", for the start of a sentence.
 */
export function findReplier(run: Run, op: Operation): string {
  return senderOf(findLastExchange(run, op).reply) ?? findAskedNode(run, op) ?? "The cluster";
}

/** Leaves room in the headline for the error's code and name. */
const MAX_ERROR_WORDS = 7;

/** Returns the error that the node replied with, or null if the trace shows none. */
export function findErrorReply(run: Run, op: Operation): ErrorReply | null {
  const reply = findLastExchange(run, op).reply ?? { body: readQuotedReply(op.exception?.message ?? "") };
  if (bodyField(reply, "type") !== "error") return null;
  const code = bodyField(reply, "code");
  if (code === undefined) return null;
  const registered = typeof code === "number" ? errorDefinition(code).name : "unknown";
  const identity = {
    code: typeof code === "string" ? code : printExactJson(code),
    name: registered === "unknown" ? null : registered,
  };

  const text = bodyField(reply, "text");
  const addsInformation = typeof text === "string" && text.trim() !== "" && text !== registered;
  if (!addsInformation) return { ...identity, text: null, isAbridged: false };
  const quotation = abbreviateError(text, MAX_ERROR_WORDS);
  return { ...identity, text: quotation, isAbridged: quotation !== text.trim().replace(/\s+/g, " ") };
}

/**
 * Extracts the node's reply from a Maelstrom exception message, and converts it from EDN to JSON. Returns
 * null if the message contains no reply.
 */
export function quoteReplyInException({ exception }: Operation): Phrase | null {
  const body = readQuotedReply(exception?.message ?? "");
  return body && phrase("detail-returned-reply", { text: truncateLine(printExactJson(body)) });
}
