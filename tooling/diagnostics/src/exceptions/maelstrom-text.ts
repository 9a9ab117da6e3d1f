/**
 * Reads the exception messages in a history that the real Maelstrom wrote (MAELSTROM.md 7.1 and 7.2).
 *
 * Such a history does not say which messages carried an operation, so this text is the only record of why
 * it failed. It is part of Maelstrom's file format, and this is the only file that parses it. Our own clients
 * begin their messages with the same words, but the facts about their runs come from the trace.
 */
import type { MaelstromViolation } from "../wording/phrases/triage.ts";

export type MaelstromException = "timeout" | "malformed-reply" | "other";

export function classifyMaelstromException(message: string): MaelstromException {
  if (message.startsWith("Client read timeout")) return "timeout";
  return message.startsWith("Malformed RPC response") ? "malformed-reply" : "other";
}

/** The reason is printed by Clojure's schema library: `{:id missing-required-key}`, `{:value (not …)}`. */
const VIOLATION = /This is malformed because:?\s+\{:(\S{1,40}) (\S+)/;

export function parseMaelstromViolation(message: string): MaelstromViolation | null {
  const [, field, reason = ""] = VIOLATION.exec(message) ?? [];
  if (field === undefined) return null;
  if (reason.startsWith("missing-required-key")) return { problem: "missing-field", field };
  return { problem: reason.startsWith("disallowed-key") ? "extra-field" : "wrong-value", field };
}
