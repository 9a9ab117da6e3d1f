/**
 * Recovers a node's invalid output. Such output kills Maelstrom's stdout reader with an exception
 * (MAELSTROM.md 4.2). We extract the line from that exception and validate it ourselves, ignoring Maelstrom's
 * explanation.
 */
import {
  type ExactRecord,
  isExactRecord,
  type NodeFault,
  printExactJson,
  readPrintedRecord,
} from "@gossip-glomers/trace";
import type { LogEntry } from "./log-entries.ts";

/** The invalid line, if we can recover it and it determines the fault. Otherwise the fault itself. */
export type RejectedOutput = { readonly line: string } | { readonly fault: NodeFault };

const NOT_JSON = /printed a line to STDOUT which was not well-formed JSON:\n([^\n]*)/;
const MALFORMED = /Malformed network message\. [^\n]* via STDOUT:\n\n([\s\S]*?)\n+This is malformed because:/;
const INVALID_ADDRESS = /Invalid (dest|source) for message (#[^\n]*)/;
const CLOSED_CLIENT = /No such node in network: "(c\d+)"/;
/** Stricter than `isClient`: only an address of this form can have belonged to one of Maelstrom's clients. */
const CLIENT_ID = /^c\d+$/;

const UNKNOWN_FAULT: NodeFault = { fault: "malformed-message", unquoted: "unknown" };

export function parseRejectedOutput({ message: exception, frames }: LogEntry): RejectedOutput {
  const line = NOT_JSON.exec(exception)?.[1];
  if (line !== undefined) return { line };
  const malformed = MALFORMED.exec(exception)?.[1];
  if (malformed !== undefined) return restoreLine(malformed);
  const [, end, printed] = INVALID_ADDRESS.exec(exception) ?? [];
  if (printed !== undefined) return { fault: parseAddressFault(end === "dest" ? "dest" : "src", printed) };
  // The client has left between Maelstrom's check of the address and the delivery.
  const client = CLOSED_CLIENT.exec(exception)?.[1];
  if (client !== undefined) return { fault: { fault: "late-reply", line: "", client, request: null } };
  // Maelstrom assumes that both the line and its body are objects. Only the stack trace shows which one was
  // not.
  if (!frames.some((frame) => frame.startsWith("maelstrom.process$keywordize_keys")))
    return { fault: UNKNOWN_FAULT };
  const isAboutBody = frames.some((frame) => frame.startsWith("clojure.core$update."));
  return { fault: { fault: "malformed-message", unquoted: isAboutBody ? "body" : "no-object" } };
}

/** Turns the EDN in which Maelstrom quotes a malformed message back into the JSON that the node printed. */
function restoreLine(printed: string): RejectedOutput {
  const message = readPrintedRecord(printed);
  if (message === null) return { fault: { fault: "malformed-message", unquoted: "envelope" } };
  // Remove an empty body, because Maelstrom adds one to any object that has none, such as a log record.
  const { body, ...withoutBody } = message;
  const hasBody = !isExactRecord(body) || Object.keys(body).length > 0;
  const restored: ExactRecord = hasBody ? message : withoutBody;
  if (Object.keys(restored).length === 0) return { fault: { fault: "malformed-message", unquoted: "empty" } };
  return { line: printExactJson(restored) };
}

/**
 * Classifies a message whose source or destination does not exist. A reply to an unknown client means that
 * the client has timed out and left.
 *
 * @param printed - `#maelstrom.net.message.Message{:id 71, :src "n1", …}`, with an id that Maelstrom has
 * added
 */
function parseAddressFault(field: "dest" | "src", printed: string): NodeFault {
  const record = readPrintedRecord(printed) ?? readWithoutBody(printed);
  if (record === null) return UNKNOWN_FAULT;
  const { id: _, ...message } = record;
  const line = printExactJson(message);
  const { [field]: named, body = null } = message;
  const address = typeof named === "string" ? named : printExactJson(named ?? null);
  const inReplyTo = isExactRecord(body) ? body.in_reply_to : undefined;
  if (field === "src" || !CLIENT_ID.test(address) || inReplyTo === undefined)
    return { fault: "unknown-address", line, address };
  return {
    fault: "late-reply",
    line,
    client: address,
    request: typeof inReplyTo === "number" ? inReplyTo : null,
    isTimeRough: true,
  };
}

/**
 * A fallback that parses only the envelope and `in_reply_to`. The printed body is ambiguous when a field name
 * contains a space.
 */
function readWithoutBody(printed: string): ExactRecord | null {
  const envelope = readPrintedRecord(printed.replace(/, :body .*/s, "}"));
  if (envelope === null) return null;
  const inReplyTo = /:in_reply_to (\d+)/.exec(printed)?.[1];
  const known: ExactRecord = inReplyTo === undefined ? {} : { in_reply_to: Number(inReplyTo) };
  return { ...envelope, body: { ...known, "…": "…" } };
}
