/**
 * The transcript of one node in a run: the lines that it read and those that it wrote, in its own order.
 *
 * A node is a machine that turns input lines into output lines. So its inputs, given again in the same order, make it do the same
 * again, unless time or chance decides.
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
  type TraceEvent,
} from "@gossip-glomers/history";

export interface Input {
  readonly kind: "input";
  readonly at: Nanoseconds;
  readonly message: SendEvent;
}

export interface Output {
  readonly kind: "output";
  readonly at: Nanoseconds;
  /** Its id in the trace; null of what never entered the network. */
  readonly id: number | null;
  /** The body, or the text of a line that was no message. */
  readonly body: ExactJson;
  /** The body and, of a question or an answer, the receiver; without what two runs of the same node may have different. */
  readonly content: string;
  /** Receiver and type, or the request that it answers: what is left of it when its words change. */
  readonly topic: string;
  readonly receiver: string;
  /** Of a question, by which its answer finds the way back. */
  readonly msgId: ExactJson | undefined;
  /** Of an answer. */
  readonly inReplyTo: ExactJson | undefined;
}

export type Line = Input | Output;

export function transcriptOf(events: readonly TraceEvent[], node: string): readonly Line[] {
  const lines: Line[] = [];
  const underway = new Map<number, SendEvent>();
  for (const event of events) {
    if (event.kind === "send" && event.dest === node) underway.set(event.id, event);
    const message = event.kind === "recv" ? underway.get(event.id) : undefined;
    const line = message === undefined ? outputIn(event, node) : inputOf(message, event.at);
    if (line !== null) lines.push(line);
  }
  return lines;
}

function inputOf(message: SendEvent, at: Nanoseconds): Input {
  return { kind: "input", at, message };
}

/** What the node has written, if that is the event. What it did wrong counts, too: it may be the very thing that is looked for. */
export function outputIn(event: TraceEvent, node: string): Output | null {
  if (event.kind === "send" && event.src === node) return outputOf(event);
  if (event.kind === "fault" && event.node === node) return outputOfFault(event.fault, event.at);
  return null;
}

function outputOf({
  at,
  id,
  dest,
  body,
}: Omit<SendEvent, "kind" | "src" | "id"> & { id: number | null }): Output {
  const fields = isExactRecord(body) ? body : {};
  // Gossip goes to whom chance chooses, and says the same.
  const isGossip = fields.msg_id === undefined && fields.in_reply_to === undefined;
  return {
    ...{ kind: "output", at, id, body },
    content: `${isGossip ? "" : dest} ${contentOf(body)}`,
    topic: `${dest} ${fields.in_reply_to === undefined ? String(fields.type) : `answer ${printExactJson(fields.in_reply_to)}`}`,
    receiver: dest,
    msgId: fields.msg_id,
    inReplyTo: fields.in_reply_to,
  };
}

function outputOfFault(fault: NodeFault, at: Nanoseconds): Output | null {
  if (fault.fault === "late-reply") {
    const message = readExactJson(fault.line);
    if (!isExactRecord(message)) return null;
    return outputOf({ at, id: null, dest: String(message.dest), body: message.body ?? null });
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
    const end = fault.signal === null ? `exits with code ${fault.code}` : `dies of ${fault.signal}`;
    return { ...common, body: end, content: end, topic: "exit" };
  }
  if (fault.fault === "repeated" || fault.fault === "flood" || fault.fault === "trailing-text") return null;
  return { ...common, body: fault.line, content: fault.line, topic: fault.fault };
}

/**
 * A node counts its messages as it likes, and reads a set out in any order: Go shuffles a map on purpose. Deeper lists keep their
 * order, as `[offset, message]` is not `[message, offset]`.
 */
function contentOf(body: ExactJson): string {
  if (!isExactRecord(body)) return canonical(body);
  const fields = Object.entries(body).flatMap(([name, value]) => {
    if (name === "msg_id") return [];
    const text = isExactList(value) ? `[${value.map(canonical).sort().join(",")}]` : canonical(value);
    return [`${JSON.stringify(name)}:${text}`];
  });
  return `{${fields.sort().join(",")}}`;
}

function canonical(value: ExactJson): string {
  if (isExactList(value)) return `[${value.map(canonical).join(",")}]`;
  if (!isExactRecord(value)) return printExactJson(value);
  const fields = Object.entries(value).map(([name, field]) => `${JSON.stringify(name)}:${canonical(field)}`);
  return `{${fields.sort().join(",")}}`;
}
