/** Verifies what steps, quotes and counts say about the fate of messages, by searching the raw trace each time. */
import type { ConversationRow } from "../../src/conversation/conversation.ts";
import type { Phrase } from "../../src/wording/phrase.ts";
import { exempting, type Proofs } from "./proof.ts";
import {
  cachePerTrace,
  containsNumber,
  hasType,
  isClient,
  isNode,
  NEVER,
  type RawMessage,
  type RawTrace,
  wasDelivered,
} from "./raw-trace.ts";
import { isStaleReply } from "./service.ts";

export const MESSAGE_PROOFS: Proofs = {
  "exited-before-any-message": ({ node }, raw) =>
    findExit(raw, node) < NEVER &&
    raw.to(node).every(({ arrivalPosition }) => arrivalPosition > findExit(raw, node)),

  "received-before-exit": ({ type, sender }, raw, shown) =>
    shown.some((message) => hasType(message, type) && message.src === sender && wasSurelyRead(raw, message)),

  "number-delivered": ({ node, from, type, value }, raw) =>
    raw
      .to(node)
      .some(
        (message) =>
          message.src === from &&
          hasType(message, type) &&
          hasReachedProcess(raw, message) &&
          containsNumber(message.body, value),
      ),

  "register-failed-update-applied": exempting(
    {
      isObserved: "The checker has found the value in a later reply.",
      "operation.found": "It only repeats the request.",
    },
    ({ key, operation, isObserved }, raw, shown) => {
      const hasUpdate = ({ body }: RawMessage) =>
        containsNumber(body, key) && containsNumber(body, operation.written);
      const refused = shown.filter(
        (request) =>
          isClient(request.src) &&
          hasType(request, operation.f) &&
          hasUpdate(request) &&
          !listReplies(raw, request).every(isSuccess),
      );
      // The update may have left the node after the error, or not at all.
      if (isObserved)
        return refused.some((request) => listReplies(raw, request).some(({ src }) => src === operation.node));
      const attempts = shown.filter((message) => message.src === operation.node && hasUpdate(message));
      return refused.length > 0 && attempts.some((attempt) => listReplies(raw, attempt).some(isSuccess));
    },
  ),

  "resent-despite-replies": ({ type, count }, raw, shown) =>
    count > 0 &&
    shown.some(
      ({ src }) => raw.to(src).filter((reply) => hasType(reply, type) && wasDelivered(reply)).length >= count,
    ),

  "retries-never-answered": ({ type }, raw) => {
    const requests = raw.messages.filter(
      (message) => isNode(message.src) && isNode(message.dest) && hasType(message, type),
    );
    return requests.some(wasDelivered) && requests.every((request) => listReplies(raw, request).length === 0);
  },

  "register-update-passed-on": ({ node, receiver, code }, raw, shown) =>
    shown.some(({ dest, body }) => isClient(dest) && body.code === code) &&
    shown.some(
      (message) =>
        message.src === node && message.dest === receiver && listReplies(raw, message).some(isSuccess),
    ),

  "detail-msg-id-reused": ({ node, msgId, count, messageId }, raw) => {
    const sharing = raw.messages.filter(
      (message) => message.src === node && message.body.msg_id === msgId && isRequest(message),
    );
    return count > 1 && sharing.length >= count && sharing.some(({ id }) => id === messageId);
  },
};

/** Checks each clause that was appended to the step of a message. */
export function areClausesTrue(phrase: Phrase, message: RawMessage, raw: RawTrace): boolean {
  const inner: Phrase | undefined = Object(phrase.params).step;
  return isClauseTrue(phrase, message, raw) && (inner === undefined || areClausesTrue(inner, message, raw));
}

function isClauseTrue({ id, params }: Phrase, message: RawMessage, raw: RawTrace): boolean {
  switch (id) {
    case "step-but-lost":
      return isLost(raw, message);
    case "step-but-late":
      return !wasDelivered(message) && !isLost(raw, message);
    case "step-but-never-arrives":
      return !wasDelivered(message);
    case "step-undelivered":
      return !wasDelivered(message) && isLost(raw, message) === (params.reason !== null);
    case "step-delivered-twice":
      return message.arrivalPositions.length > 1;
    case "step-with-msg-id":
      return message.body.msg_id === params.msgId;
    case "step-with-outcome":
      return OUTCOME_PROOFS[params.outcome](raw, message);
    default:
      return true;
  }
}

const OUTCOME_PROOFS = {
  refused: (raw: RawTrace, message: RawMessage) => !listReplies(raw, message).every(isSuccess),
  ignored: (raw: RawTrace, message: RawMessage) =>
    isRequest(message) && hasReachedProcess(raw, message) && listReplies(raw, message).length === 0,
  unread: (raw: RawTrace, message: RawMessage) => wasDelivered(message) && !hasReachedProcess(raw, message),
  stale: isStaleReply,
};

/**
 * Returns an error message for each wrong count. Reports derive their "always" and "never" claims from these
 * counts.
 */
export function verifyConversation(rows: readonly ConversationRow[], raw: RawTrace): readonly string[] {
  return rows.flatMap((row) => {
    const sent = raw.messages.filter(
      (message) =>
        hasType(message, row.type) &&
        nameParty(message.src) === row.from &&
        nameParty(message.dest) === row.to,
    );
    const requests = sent.filter((message) => isRequest(message) && hasReachedProcess(raw, message));
    const replies = requests.map((request) => listReplies(raw, request));
    const refusalCount = [...row.refused.values()].reduce((sum, count) => sum + count, 0);
    // If several requests share an id, a reply could belong to any of them. We can therefore check only
    // bounds on the counts.
    const answered = countDistinct(replies.filter((named) => named.every(isSuccess)));
    const refused = countDistinct(replies.filter((named) => !named.some(isSuccess)));
    const lost = sent.filter((message) => isLost(raw, message)).length;
    const checks = {
      sent: row.sent === sent.length,
      lost: row.lost <= lost && lost <= row.lost + (row.possiblyLost ?? 0),
      repeated: row.repeated === sent.filter(({ arrivalPositions }) => arrivalPositions.length > 1).length,
      awaited: row.awaited <= requests.length,
      answered: row.answered >= answered,
      refused: refusalCount >= refused,
      ignored: row.ignored <= requests.length - countDistinct(replies),
      total: row.answered + refusalCount + row.ignored + row.lost <= sent.length,
    };
    const wrong = Object.entries(checks).filter(([, holds]) => !holds);
    return wrong.map(([column]) => `Wrong count of ${column}: ${JSON.stringify(row)}`);
  });
}

function countDistinct(replies: readonly (readonly RawMessage[])[]): number {
  return new Set(replies.flatMap((named) => named.slice(0, 1))).size;
}

function nameParty(address: string): string {
  if (isClient(address)) return "client";
  return isNode(address) ? "node" : address;
}

function isRequest({ body }: RawMessage): boolean {
  return typeof body.msg_id === "number" && !body.in_reply_to;
}

function isSuccess({ body }: RawMessage): boolean {
  return body.type !== "error";
}

function listReplies(raw: RawTrace, { src, dest, body, arrivalPosition }: RawMessage): readonly RawMessage[] {
  return raw
    .naming(body.msg_id)
    .filter(
      (reply) =>
        reply.dest === src && (reply.src === dest || isClient(src)) && reply.sendPosition > arrivalPosition,
    );
}

const listDrops = cachePerTrace(
  (raw) => new Set(raw.events.flatMap((event) => (event.kind === "drop" ? event.id : []))),
);

function isLost(raw: RawTrace, message: RawMessage): boolean {
  return !wasDelivered(message) && listDrops(raw).has(message.id);
}

const listExits = cachePerTrace((raw) =>
  raw.events.flatMap((event, position) =>
    event.kind === "fault" && event.fault.fault === "exited"
      ? { node: event.node, position, output: [...event.fault.stdout, ...event.fault.stderr].join() }
      : [],
  ),
);

function findExit(raw: RawTrace, node: string): number {
  return listExits(raw).find((exit) => exit.node === node)?.position ?? NEVER;
}

function hasReachedProcess(raw: RawTrace, { dest, arrivalPosition }: RawMessage): boolean {
  return arrivalPosition < findExit(raw, dest);
}

/**
 * Whether the node certainly read the message before exiting. A crash may leave queued messages unread, so
 * those count only if the node's output mentions them.
 */
function wasSurelyRead(raw: RawTrace, message: RawMessage): boolean {
  const { dest, body, arrivalPosition } = message;
  const exit = listExits(raw).find(({ node }) => node === dest);
  if (exit === undefined || arrivalPosition > exit.position) return false;
  if (exit.output.toLowerCase().includes(body.type)) return true;
  const ahead = raw
    .to(dest)
    .filter(
      (other) =>
        other.arrivalPosition < arrivalPosition &&
        raw.timeAt(other.arrivalPosition) === raw.timeAt(arrivalPosition),
    );
  return ahead.every((other) =>
    raw.messages.some(({ src, sendPosition }) => src === dest && sendPosition > other.arrivalPosition),
  );
}
