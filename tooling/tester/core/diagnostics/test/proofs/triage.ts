/** Proofs of the facts that a node never replied, logged nothing, or refused all requests. */
import { stripVTControlCharacters } from "node:util";
import { hasExcerpt, listFaults, readLogs } from "./node-output.ts";
import { exempting, type Proofs } from "./proof.ts";
import {
  isClient,
  isOnLink,
  listCompletions,
  type RawMessage,
  type RawTrace,
  wasDelivered,
} from "./raw-trace.ts";

/** The minimum period of silence that `logged-nothing-then` claims. */
const MOMENT_NS = 1e8;

type RequestFact = { readonly node: string; readonly type: string; readonly client: string };

export const TRIAGE_PROOFS: Proofs = {
  "exited-silently": ({ node, status }, raw) =>
    listFaults(raw, node, "exited").some(
      ({ code, stderr }) => code === status && stderr.join("").trim() === "",
    ),
  "type-never-sent": exempting(
    {
      nodes: "other nodes may not have sent the type either",
      type: "a node sends few of all possible types",
    },
    ({ nodes, type }, raw) =>
      !raw.messages.some(({ src, body }) => nodes.includes(src) && body.type === type),
  ),
  "exited-before-any-message": ({ node }, raw) =>
    listFaults(raw, node, "exited").some(({ at }) =>
      raw.to(node).every(({ arrivalPosition }) => raw.timeAt(arrivalPosition) > at),
    ),
  "type-never-answered": ({ request, answered }, raw) => {
    const ignored = listDeliveredRequests(raw, request);
    const served = listDeliveredRequests(raw, answered);
    if (ignored.length === 0 || served.length === 0) return false;
    const isAnswered = (message: RawMessage) => hasReplyFromAnyNode(raw, message);
    return !ignored.some(isAnswered) && served.every(isAnswered);
  },
  "request-skipped": (fact, raw, shown) =>
    shown.some((request) => {
      const clients = new Set(raw.to(fact.node).map(({ src }) => src));
      const repliedToOthersLater = raw.messages.some(
        ({ dest, sendPosition }) =>
          isClient(dest) && clients.has(dest) && sendPosition > request.arrivalPosition,
      );
      const isTypeServedLater = listDeliveredRequests(raw, fact.type).some(
        (other) =>
          other.dest === fact.node &&
          raw.timeAt(other.arrivalPosition) > raw.timeAt(request.arrivalPosition) &&
          listCompletions(raw).some(({ request, reply }) => request === other.id && reply !== undefined),
      );
      return (
        isUnanswered(fact, raw, request) &&
        repliedToOthersLater &&
        isTypeServedLater === fact.isTypeServedLater
      );
    }),
  "requests-never-answered": ({ counts, node, at }, raw) => {
    const requests = listTimeouts(raw).map(({ request }) => request);
    const countOf = (type: string) => requests.filter(({ body }) => body.type === type).length;
    const isCounted = ({ body }: RawMessage) => counts.some(({ type }) => type === body.type);
    const [first] = requests.toSorted((a, b) => a.arrivalPosition - b.arrivalPosition);
    const isFirst = first?.dest === node && raw.timeAt(first.arrivalPosition) === at;
    return isFirst && requests.every(isCounted) && counts.every(({ type, count }) => countOf(type) === count);
  },
  "each-waited-during-loss": (_, raw) =>
    listTimeouts(raw).every(({ request, until }) => {
      const own = raw.messages.filter(({ src, dest }) => src === request.dest || dest === request.dest);
      const ids = new Set(own.map(({ id }) => id));
      const from = raw.timeAt(request.arrivalPosition);
      return raw.events.some(
        (event) => event.kind === "drop" && ids.has(event.id) && from <= event.at && event.at <= until,
      );
    }),
  "detail-stderr": ({ node, at, line }, raw) =>
    raw.events.some(
      (event) =>
        event.kind === "log" && event.node === node && event.at === at && hasExcerpt(event.line, line),
    ),
  "detail-stderr-repeated": ({ node, count, line }, raw, shown) =>
    shown.some((request) => {
      const completion = listCompletions(raw).find((event) => event.request === request.id);
      const from = raw.timeAt(request.arrivalPosition);
      const to = completion?.at ?? Number.POSITIVE_INFINITY;
      const logs = raw.events.flatMap((event) =>
        event.kind === "log" && event.node === node && from <= event.at && event.at <= to ? event.line : [],
      );
      const toShape = (text: string) => stripVTControlCharacters(text).replace(/[-\d., ]*\d/g, "");
      const first = logs.find((text) => hasExcerpt(text, line));
      const similar = logs.filter((text) => first !== undefined && toShape(text) === toShape(first));
      return isClient(request.src) && request.dest === node && similar.length === count;
    }),
  "error-logged": exempting(
    {
      count: "Threads garble each other's traces, so a naive count differs.",
      nodes: "A node may be left out.",
    },
    ({ nodes, text, frame }, raw) => {
      const logs = nodes.map((node) => readLogs(raw, node));
      const hasFrame = (line: string) =>
        frame === null || (line.includes(frame.file) && new RegExp(`(:|line )${frame.line}\\b`).test(line));
      return (
        logs.every((lines) => lines.some(hasFrame)) && logs.flat().some((line) => hasExcerpt(line, text))
      );
    },
  ),
  "request-unanswered": (fact, raw, shown) => shown.some((request) => isUnanswered(fact, raw, request)),
  "rpc-not-answered": ({ to, type }, raw, shown) =>
    shown.some((request) => request.dest === to && request.body.type === type && !raw.replyTo(request)),
  "never-replied": ({ node }, raw) => raw.nodes.includes(node) && listReplies(raw, node).length === 0,
  "fell-silent": ({ node, since }, raw) => {
    const last = raw.messages.findLast(({ src }) => src === node);
    return raw.to(node).length > 0 && since === (last === undefined ? null : raw.timeAt(last.sendPosition));
  },
  "replied-only-to-init": ({ node, type }, raw) =>
    listReplies(raw, node).every(({ body }) => body.type === "init_ok") &&
    raw.to(node).some(({ src, body }) => isClient(src) && body.type === type),
  "stopped-replying": ({ node, count }, raw) => {
    const lastReply = listReplies(raw, node).at(-1);
    const requests = raw.to(node).filter((message) => isClient(message.src) && wasDelivered(message));
    const unanswered = requests.filter(
      ({ arrivalPosition }) => lastReply === undefined || arrivalPosition > lastReply.sendPosition,
    );
    // `count` may be lower, because another node may have answered some requests.
    return count > 1 && count <= unanswered.length;
  },
  "logged-nothing-then": (fact, raw, shown) =>
    shown.some((request) => {
      const start = raw.timeAt(request.arrivalPosition);
      const events = raw.events.filter(({ at }) => at >= start && at <= start + MOMENT_NS);
      return (
        isClient(request.src) &&
        request.dest === fact.node &&
        !events.some((event) => event.kind === "log" && event.node === fact.node)
      );
    }),
  "open-request-unanswered": (fact, raw, shown) =>
    shown.some((request) => {
      const completion = listCompletions(raw).find((event) => event.request === request.id);
      const isDescribed = request.src === fact.client && request.body.type === fact.name;
      return isDescribed && completion !== undefined && completion.reply === undefined;
    }),
  "reply-lacks-newline": ({ node, client }, raw) =>
    listFaults(raw, node, "unterminated-reply").some(
      (fault) =>
        fault.client === client && raw.to(client).every(({ body }) => body.in_reply_to !== fault.request),
    ),
  "reply-unrequested": ({ node, client, type }, raw) => {
    const replies = listFaults(raw, node, "late-reply").filter((reply) => reply.client === client);
    const wasRequested = raw.to(node).some(({ src, body }) => src === client && `${body.type}_ok` === type);
    return replies.some(({ line }) => line.includes(`"${type}"`)) && !wasRequested;
  },
  "never-succeeded": ({ type, attemptCount, countOfAllTypes, isBeforeFinalPhase }, raw) => {
    const completions = listCompletions(raw).filter(({ op }) => !(isBeforeFinalPhase && op.final));
    const hasSuccess = completions.some(({ op }) => op.type === "ok");
    if (countOfAllTypes !== undefined && (hasSuccess || completions.length < countOfAllTypes)) return false;
    const retries = completions.filter(({ op }) => op.f === "ask-again" && Object(op.value).type === type);
    if (retries.some(({ op }) => op.type === "ok")) return false;
    const attempts = completions.filter(({ op }) => op.f === type);
    return attempts.length === attemptCount && attempts.every(({ op }) => op.type !== "ok");
  },
  "served-only-at-end": ({ type }, raw) => {
    const successes = listCompletions(raw).filter(({ op }) => {
      const opType = op.f === "ask-again" ? Object(op.value).type : op.f;
      return op.type === "ok" && opType === type;
    });
    return successes.length > 0 && successes.every(({ op }) => op.final === true);
  },
  "final-request-refused-by-all": (_fact, raw) => {
    const finalIds = new Set(
      listCompletions(raw).flatMap(({ op, reply }) => (op.final ? (reply ?? []) : [])),
    );
    const errors = raw.messages.filter(({ id, body }) => finalIds.has(id) && body.type === "error");
    return raw.nodes.every((node) => errors.some(({ src }) => src === node));
  },
  "type-always-refused": ({ node, type, count }, raw) => {
    const requests = listDeliveredRequests(raw, type).filter(({ dest }) => dest === node);
    return (
      requests.length === count && requests.every((request) => raw.replyTo(request)?.body.type === "error")
    );
  },
  "type-rejected": ({ type, code, count, total, node }, raw) => {
    const requests = raw.messages
      .filter((message) => isClient(message.src) && message.body.type === type && wasDelivered(message))
      .filter(({ dest }) => node === undefined || dest === node);
    const rejected = requests.filter(({ src, body }) =>
      raw.to(src).some((reply) => reply.body.in_reply_to === body.msg_id && reply.body.code === code),
    );
    return requests.length === total && rejected.length === count;
  },
};

/** The delivered requests on which a client gave up, and to which no node ever replied. */
function listTimeouts(raw: RawTrace): readonly { request: RawMessage; until: number }[] {
  return listCompletions(raw).flatMap(({ request: id, reply, at }) => {
    const request = reply === undefined ? raw.messages.find((message) => message.id === id) : undefined;
    const isOpen = request !== undefined && wasDelivered(request) && !hasReplyFromAnyNode(raw, request);
    return isOpen ? [{ request, until: at }] : [];
  });
}

/** The clients' requests of one type that reached a node. */
function listDeliveredRequests(raw: RawTrace, type: string): readonly RawMessage[] {
  return raw.messages.filter(
    (message) => isClient(message.src) && message.body.type === type && wasDelivered(message),
  );
}

/** A leader may reply in place of the node that was asked. */
function hasReplyFromAnyNode(raw: RawTrace, { src, body }: RawMessage): boolean {
  return raw.to(src).some((reply) => reply.body.in_reply_to === body.msg_id);
}

function listReplies(raw: RawTrace, node: string): readonly RawMessage[] {
  return raw.messages.filter(({ src, dest }) => src === node && isClient(dest));
}

function isUnanswered(fact: RequestFact, raw: RawTrace, request: RawMessage): boolean {
  const isDescribed = isOnLink(request, fact.client, fact.node) && request.body.type === fact.type;
  return isDescribed && wasDelivered(request) && raw.replyTo(request) === undefined;
}
