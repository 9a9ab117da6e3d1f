/**
 * Reads the exception messages in a history that the real Maelstrom wrote (MAELSTROM.md 7.1 and 7.2).
 *
 * Such a history does not link operations to network messages, so only the exception text says why an
 * operation failed. The text is part of Maelstrom's file format, and this file parses it. Our own
 * clients' exceptions begin with the same words, but we analyse our runs from the trace.
 */
import { type ExactRecord, isExactRecord, readPrintedRecord } from "@gossip-glomers/trace";
import type { MaelstromViolation } from "../wording/phrases/triage.ts";

const MALFORMED_REPLY = /\n\.\.\. but instead received\n\n([\s\S]*?)\n+This is malformed because/;
const ERROR_REPLY = /^throw\+: (\{:type :rpc-error.*)/;

/** Returns the body of the reply that made a client throw, or null if the text has none. */
export function readQuotedReply(message: string): ExactRecord | null {
  const malformed = MALFORMED_REPLY.exec(message)?.[1];
  if (malformed !== undefined) return readPrintedRecord(malformed);
  const error = ERROR_REPLY.exec(message)?.[1];
  const body = error === undefined ? undefined : readPrintedRecord(error)?.body;
  return isExactRecord(body) ? body : null;
}

const REQUEST = /the following request:\n\n([\s\S]*?)\n+And expected a response/;

/** Returns the body of the request that got a malformed reply, or null if the text has none. */
export function readQuotedRequest(message: string): ExactRecord | null {
  const request = REQUEST.exec(message)?.[1];
  return request === undefined ? null : readPrintedRecord(request);
}

/** The reason is printed by Clojure's schema library: `{:id missing-required-key}`, `{:value (not …)}`. */
const VIOLATION = /This is malformed because:?\s+\{:(\S{1,40}) (\S+)/;

export function parseMaelstromViolation(message: string): MaelstromViolation | null {
  const [, field, reason = ""] = VIOLATION.exec(message) ?? [];
  if (field === undefined) return null;
  if (reason.startsWith("missing-required-key")) return { problem: "missing-field", field };
  return { problem: reason.startsWith("disallowed-key") ? "extra-field" : "wrong-value", field };
}
