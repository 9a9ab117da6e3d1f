/** Turns a line of a node's output into a message or a fault (MAELSTROM.md 4.1 and 4.2). */

import type { Violation } from "@gossip-glomers/protocol";
import { checkEnvelope } from "@gossip-glomers/protocol/internal";
import {
  type ExactJson,
  type ExactRecord,
  isClient,
  isExactRecord,
  type JsonPool,
  type NodeFault,
  type SourceLocation,
  schemaView,
} from "@gossip-glomers/trace";
import type { OutgoingMessage } from "../network/message.ts";
import { type SimulatedNetwork, UnknownAddressError } from "../network/simulated-network.ts";
import type { FaultReporter } from "./fault-reporter.ts";
import { parseLenientJson } from "./lenient-json.ts";

export type OutputLine =
  | {
      readonly message: OutgoingMessage;
      /** The text that follows the message on the same line, or null. */
      readonly trailing: string | null;
    }
  | { readonly fault: NodeFault };

export function parseOutputLine(line: string): OutputLine {
  const parsed = parseLenientJson(line);
  if ("reason" in parsed) {
    return { fault: { fault: "not-json", line: quoteLine(line), reason: parsed.reason } };
  }
  const { value, trailing } = parsed;
  if (!isEnvelope(value)) {
    const { path = "", message = "" } = findEnvelopeViolation(value) ?? {};
    const reason = `${path === "" ? "the message" : path} ${message}`;
    return { fault: { fault: "malformed-message", line: quoteLine(line), reason } };
  }
  const { src, dest, body = null } = value;
  return { message: { src, dest, body }, trailing };
}

/**
 * The length limit for a line quoted in a fault. Quoting a whole 10 MB message would make the report
 * unreadable.
 */
const MAX_QUOTED_CHARS = 10_000;

/** Truncates a line for inclusion in a fault. */
export function quoteLine(line: string): string {
  if (line.length <= MAX_QUOTED_CHARS) return line;
  return `${line.slice(0, MAX_QUOTED_CHARS)}… (${line.length - MAX_QUOTED_CHARS} characters more)`;
}

/** Quotes the start of a line. Unlike `quoteLine`, it omits the length, because the rest was never read. */
export function quotePrefix(prefix: string): string {
  return `${prefix.slice(0, MAX_QUOTED_CHARS)}… (truncated)`;
}

/**
 * Classifies a line that exceeded `maxLength`, by its prefix.
 *
 * A line on stdout that cannot be a message is a `not-json` fault, whatever its length. A line that begins
 * like a message gets only a `flood` warning: the length limit is ours, and Maelstrom might deliver the
 * message. A long line on stderr also gets a `flood` warning.
 */
export function classifyOverlongLine(
  stream: "stdout" | "stderr",
  prefix: string,
  maxLength: number,
): NodeFault {
  const line = quotePrefix(prefix);
  const length = `more than ${maxLength} characters`;
  if (stream === "stderr") return { fault: "flood", stream, line, reason: `a line of ${length}` };
  if (/^\s*\{\s*"/.test(prefix)) {
    return { fault: "flood", stream, line, reason: `an overlong message (${length}, not delivered)` };
  }
  return { fault: "not-json", line, reason: `it has ${length}, and does not begin like a JSON message` };
}

interface RawEnvelope {
  readonly src: string;
  readonly dest: string;
  readonly body?: ExactJson;
}

function isEnvelope(value: ExactJson): value is RawEnvelope & ExactRecord {
  // Fast path: most envelopes can be validated without copying them. Check `isExactRecord` first, because the
  // schema would mistake our `Float` number wrapper for a JSON object.
  const isPlainlyValid = isExactRecord(value) && isExactRecord(value.body) && checkEnvelope(value) === null;
  return isPlainlyValid || findEnvelopeViolation(value) === null;
}

/**
 * Validates the envelope. The body's fields are irrelevant here, and omitting them saves converting their
 * numbers.
 */
function findEnvelopeViolation(value: ExactJson): Violation | null {
  const hasBody = isExactRecord(value) && isExactRecord(value.body);
  return checkEnvelope(schemaView(hasBody ? { ...value, body: {} } : value));
}

/**
 * Sends a message without serializing it. If the message may violate the protocol, sends nothing and returns
 * false. The caller must then serialize it, because a fault report quotes the line.
 */
export function sendIfFaultless(
  value: ExactJson,
  network: SimulatedNetwork,
  faults: FaultReporter,
  source?: SourceLocation,
): boolean {
  if (!isEnvelope(value) || !network.isAttached(value.src) || !network.isAttached(value.dest)) return false;
  const { src, dest, body = null } = value;
  const message = { src, dest, body };
  if (faults.printedInput.detect(message)) return false;
  network.send(message, source, faults.node);
  return true;
}

/**
 * Sends the message on a line of output, and reports any faults.
 *
 * @param bodies - lets large messages share memory. Only real time needs it, because it has no output limit.
 */
export function sendOutputLine(
  line: string,
  network: SimulatedNetwork,
  faults: FaultReporter,
  source?: SourceLocation,
  bodies?: JsonPool,
): void {
  const output = parseOutputLine(line);
  if ("fault" in output) {
    faults.report(output.fault);
    return;
  }
  const { message, trailing } = output;
  if (faults.printedInput.detect(message)) {
    // Report the source as unknown, as Maelstrom does once the client has left.
    faults.report(toUnknownAddressFault(message.src, quoteLine(line), source));
    return;
  }
  const body = bodies?.shareIfHeavy(message.body, line.length) ?? message.body;
  try {
    network.send({ src: message.src, dest: message.dest, body }, source, faults.node);
  } catch (error) {
    if (!(error instanceof UnknownAddressError)) throw error;
    const fault = toAddressFault(error, message, quoteLine(line), source);
    if (fault !== null) faults.report(fault);
  }
  if (trailing !== null) {
    faults.report({ fault: "trailing-text", line: quoteLine(line), text: quoteLine(trailing) });
  }
}

/**
 * Classifies a failed send. We report a message to a closed client as a late reply, whereas Maelstrom reports
 * an unknown address. A message to a killed node is lost without a fault.
 */
function toAddressFault(
  { address, role, isGone }: UnknownAddressError,
  { body }: OutgoingMessage,
  line: string,
  source: SourceLocation | undefined,
): NodeFault | null {
  if (role === "source" || !isGone) return toUnknownAddressFault(address, line, source);
  if (!isClient(address)) return null;
  const inReplyTo = isExactRecord(body) ? body.in_reply_to : null;
  const request = typeof inReplyTo === "number" ? inReplyTo : null;
  return { fault: "late-reply", line, client: address, request };
}

function toUnknownAddressFault(address: string, line: string, source: SourceLocation | undefined): NodeFault {
  const place = source && { source: { file: source.file, line: source.line } };
  return { fault: "unknown-address", line, address, ...place };
}

/**
 * Classifies a line that still has no newline when the run ends. If the line is a complete reply to a client,
 * reports a fault, because the client has given up waiting. Ignores any other text, because the node may
 * still be writing it.
 */
export function classifyUnfinishedLine(line: string): NodeFault | null {
  const output = parseOutputLine(line);
  if ("fault" in output) return null;
  const { dest, body } = output.message;
  const request = isExactRecord(body) ? body.in_reply_to : null;
  if (!isClient(dest) || typeof request !== "number") return null;
  return { fault: "unterminated-reply", line, client: dest, request };
}
