/** Explains a message storm: requests that no node handles, or else the request that is sent most often. */

import { isEmptyRequest } from "@gossip-glomers/diagnostics";
import { involvesClient, isClient, isExactRecord, isService, type SendEvent } from "@gossip-glomers/history";
import { CODE_PATTERNS } from "./code-patterns.ts";

/** Maelstrom's error code for a message type that the receiver has no handler for. */
const NOT_SUPPORTED = 10;

/** A missing handler is the explanation if more than this share of messages are "not supported" errors. */
const MIN_NOT_SUPPORTED_SHARE = 0.25;

export interface StormExplanation {
  readonly headline: string;
  readonly because: string;
  /** The message whose line should be marked. */
  readonly messageId: number | null;
}

/** Requests with the same body, apart from `msg_id`. */
interface RequestGroup {
  /** The body as JSON. */
  readonly content: string;
  readonly first: SendEvent;
  readonly senders: Set<string>;
  count: number;
  lastMessageId: number;
}

/** Whether a node tells another node that it has no handler for a request. */
export function isNotSupportedReply({ dest, body }: SendEvent): boolean {
  return getField(body, "code") === NOT_SUPPORTED && !isClient(dest);
}

/** @param code the learner's compiled code, which decides between several pieces of advice */
export function explainStorm(messages: readonly SendEvent[], code: string): StormExplanation {
  const internal = messages.filter((message) => !involvesClient(message));
  return explainMissingHandler(internal) ?? explainMostFrequentRequest(internal, code);
}

/** A node that retries on every error also retries a request that no handler will ever accept. */
function explainMissingHandler(messages: readonly SendEvent[]): StormExplanation | null {
  const errors = messages.filter(isNotSupportedReply);
  const [error] = errors;
  if (error === undefined || errors.length <= messages.length * MIN_NOT_SUPPORTED_SHARE) return null;
  const request = messages.find(
    ({ src, body }) => src === error.dest && getField(body, "msg_id") === getField(error.body, "in_reply_to"),
  );
  return {
    headline: `${error.src} has no handler for “${getField(request?.body, "type")}”.`,
    because: `${errors.length} messages were answered with such an error. node.on adds a handler.`,
    messageId: request?.id ?? null,
  };
}

function explainMostFrequentRequest(messages: readonly SendEvent[], code: string): StormExplanation {
  const headline = "The nodes send too many messages.";
  const [group] = groupRequests(messages).sort((a, b) => b.count - a.count);
  if (group === undefined) return { headline, because: "", messageId: null };
  const { content, count, senders, lastMessageId: messageId } = group;
  if (count === 1) return { headline, because: "", messageId };
  const senderCount = senders.size === 1 ? "one node" : `${senders.size} different nodes`;
  const evidence = `${content} alone was sent ${count} times, by ${senderCount}.`;
  return { headline, because: `${evidence} ${chooseAdvice(group, code)}`.trimEnd(), messageId };
}

function groupRequests(messages: readonly SendEvent[]): RequestGroup[] {
  const groups = new Map<string, RequestGroup>();
  for (const message of messages) {
    const { msg_id: _, ...body } = isExactRecord(message.body) ? message.body : {};
    if (body.in_reply_to !== undefined) continue;
    const content = JSON.stringify(body, (_, value) => (typeof value === "bigint" ? String(value) : value));
    let group = groups.get(content);
    if (group === undefined) {
      group = { content, first: message, senders: new Set(), count: 0, lastMessageId: message.id };
      groups.set(content, group);
    }
    group.senders.add(message.src);
    group.count += 1;
    group.lastMessageId = message.id;
  }
  return [...groups.values()];
}

function chooseAdvice({ first, senders, count }: RequestGroup, code: string): string {
  if (isService(first.dest)) return "Does the code ask the store again and again without a pause?";
  if (isEmptyRequest(first.body)) return "It carries no value. If nothing is waiting, send nothing.";
  if (senders.size === 1) return "";
  const isAtMostOncePerPair = count <= senders.size * (senders.size - 1);
  if (isAtMostOncePerPair) {
    if (CODE_PATTERNS.usesInOnPeers.test(code)) return "For a list, use includes instead of in.";
    return "If one node tells all the others, they need not pass it on.";
  }
  if (CODE_PATTERNS.hasEmptyCatch.test(code)) return "Is tell called again outside of catch?";
  return "Does each node pass on what it hears from the others, even when it already knows it?";
}

function getField(body: SendEvent["body"] | undefined, name: string): unknown {
  return isExactRecord(body) ? body[name] : undefined;
}
