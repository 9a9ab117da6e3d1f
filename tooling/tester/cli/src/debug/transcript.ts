/**
 * A node's transcript: the lines that it read and wrote in a run, in the order in which it did so.
 *
 * Given the same inputs in the same order, a node writes the same outputs again, unless it depends on time,
 * randomness or thread scheduling.
 */
import {
  type ExactJson,
  isExactList,
  isExactRecord,
  type Nanoseconds,
  type NodeFault,
  printExactJson,
  readExactJson,
  type SendEvent,
  senderOf,
  type TraceEvent,
} from "@gossip-glomers/trace";

export interface Input {
  readonly kind: "input";
  readonly at: Nanoseconds;
  readonly message: SendEvent;
}

export interface Output {
  readonly kind: "output";
  readonly at: Nanoseconds;
  /** The message's id in the trace. Null if the output never entered the network. */
  readonly id: number | null;
  /** The message's body, or the text of a line that was not a message. */
  readonly body: ExactJson;
  /**
   * Outputs from two runs count as identical if this key is equal. It contains the normalised body and,
   * except for gossip, the receiver.
   */
  readonly contentKey: string;
  /**
   * A looser key, for matching outputs whose content has changed. It contains the receiver, plus
   * `in_reply_to` for a reply or the type for any other message.
   */
  readonly topicKey: string;
  /** Empty if the output was not a message. */
  readonly receiver: string;
  /** Set for a request. */
  readonly msgId: ExactJson | undefined;
  /** Set for a reply. */
  readonly inReplyTo: ExactJson | undefined;
}

export type TranscriptLine = Input | Output;

export function extractTranscript(events: readonly TraceEvent[], node: string): readonly TranscriptLine[] {
  const lines: TranscriptLine[] = [];
  const inFlight = new Map<number, SendEvent>();
  for (const event of events) {
    if (event.kind === "send" && event.dest === node) inFlight.set(event.id, event);
    const message = event.kind === "recv" ? inFlight.get(event.id) : undefined;
    const line = message === undefined ? toOutput(event, node) : toInput(message, event.at);
    if (line !== null) lines.push(line);
  }
  return lines;
}

function toInput(message: SendEvent, at: Nanoseconds): Input {
  return { kind: "input", at, message };
}

/**
 * Converts an event to an output of `node`, or returns null. Node faults count as outputs, because a fault
 * may be the mistake that we want to reproduce.
 */
export function toOutput(event: TraceEvent, node: string): Output | null {
  if (event.kind === "send" && senderOf(event) === node) return toMessageOutput(event);
  if (event.kind === "fault" && event.node === node) return toFaultOutput(event.fault, event.at);
  return null;
}

function toMessageOutput({
  at,
  id,
  dest,
  body,
}: Omit<SendEvent, "kind" | "src" | "id"> & { id: number | null }): Output {
  const fields = isExactRecord(body) ? body : {};
  // Treat null as absent, because serializers write unset fields that way.
  const msgId = fields.msg_id ?? undefined;
  const inReplyTo = fields.in_reply_to ?? undefined;
  // Gossip often goes to a random peer, so its receiver is not compared.
  const isGossip = msgId === undefined && inReplyTo === undefined;
  const topic = inReplyTo === undefined ? String(fields.type) : `reply ${printExactJson(inReplyTo)}`;
  return {
    kind: "output",
    at,
    id,
    body,
    contentKey: `${isGossip ? "" : dest} ${normalizeBody(body)}`,
    topicKey: `${dest} ${topic}`,
    receiver: dest,
    msgId,
    inReplyTo,
  };
}

function toFaultOutput(fault: NodeFault, at: Nanoseconds): Output | null {
  if (fault.fault === "late-reply") {
    const message = readExactJson(fault.line);
    if (!isExactRecord(message)) return null;
    return toMessageOutput({ at, id: null, dest: String(message.dest), body: message.body ?? null });
  }
  const common = {
    kind: "output",
    at,
    id: null,
    receiver: "",
    msgId: undefined,
    inReplyTo: undefined,
  } as const;
  if (fault.fault === "exited") {
    const description = fault.signal === null ? `exits with code ${fault.code}` : `dies of ${fault.signal}`;
    return { ...common, body: description, contentKey: description, topicKey: "exit" };
  }
  // The node never printed the newline, so a replay has no complete line to match.
  if (fault.fault === "unterminated-reply") return null;
  if (!("line" in fault) || fault.fault === "flood" || fault.fault === "trailing-text") return null;
  return { ...common, body: fault.line, contentKey: fault.line, topicKey: fault.fault };
}

/**
 * Removes what may differ between two runs of one node: the `msg_id`, and the order of top-level lists, which
 * are often sets (Go randomises map iteration). Nested lists keep their order, as in `[offset, message]`.
 */
function normalizeBody(body: ExactJson): string {
  if (!isExactRecord(body)) return toCanonicalJson(body);
  const fields = Object.entries(body).flatMap(([name, value]) => {
    if (name === "msg_id") return [];
    const text = isExactList(value)
      ? `[${value.map(toCanonicalJson).sort().join(",")}]`
      : toCanonicalJson(value);
    return [`${JSON.stringify(name)}:${text}`];
  });
  return `{${fields.sort().join(",")}}`;
}

function toCanonicalJson(value: ExactJson): string {
  if (isExactList(value)) return `[${value.map(toCanonicalJson).join(",")}]`;
  if (!isExactRecord(value)) return printExactJson(value);
  const fields = Object.entries(value).map(
    ([name, field]) => `${JSON.stringify(name)}:${toCanonicalJson(field)}`,
  );
  return `{${fields.sort().join(",")}}`;
}
