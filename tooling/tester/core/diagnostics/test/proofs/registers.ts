/** Proofs of the facts about registers. */
import { isDeepStrictEqual } from "node:util";
import type { Proofs } from "./proof.ts";
import { mayHaveExecuted } from "./raw-operations.ts";
import { listCalls, type RawCall } from "./raw-registers.ts";
import { containsNumber, isClient, isNode, NEVER, type RawTrace } from "./raw-trace.ts";

/** Whether `node` sent a peer a message and then heard back, between two positions. */
function makesRoundTrip(raw: RawTrace, node: string, start: number, end: number): boolean {
  const outgoing = raw.messages.filter(
    ({ src, dest, sendPosition }) => src === node && isPeerOf(node, dest) && sendPosition > start,
  );
  const incoming = raw.to(node).filter(({ arrivalPosition }) => arrivalPosition < end);
  return outgoing.some((out) =>
    incoming.some((back) => back.src === out.dest && out.arrivalPosition < back.sendPosition),
  );
}

/** Whether an address is another node or a service. */
function isPeerOf(node: string, address: string): boolean {
  return !isClient(address) && address !== node;
}

function isAnsweredLocally(raw: RawTrace, call: RawCall, fact: { node: string; f: string }): boolean {
  const { request, reply } = call;
  if (call.f !== fact.f || !mayHaveExecuted(raw, call, fact.node)) return false;
  const end = reply?.sendPosition ?? NEVER;
  if (request.dest === fact.node) return !makesRoundTrip(raw, fact.node, request.arrivalPosition, end);

  // The request was forwarded. Handling starts when some message reaches the node, and ends at the node's
  // next send.
  const forwards = raw
    .to(fact.node)
    .filter(({ src }) => isNode(src))
    .filter(
      ({ sendPosition, arrivalPosition }) => sendPosition > request.arrivalPosition && arrivalPosition < end,
    );
  return forwards.some(({ arrivalPosition }) => {
    const next = raw.messages.find(
      ({ src, sendPosition }) => src === fact.node && sendPosition > arrivalPosition,
    );
    if (next === undefined || next.sendPosition > end) return false;
    return !makesRoundTrip(raw, fact.node, arrivalPosition, next.sendPosition);
  });
}

/**
 * Whether `node` answered a request for the update, from the client or a peer, while its messages with that update
 * had reached only a minority. The node itself counts, and so do the nodes that it reached through others.
 */
function isConfirmedEarly(raw: RawTrace, { key, written, request, reply }: RawCall, node: string): boolean {
  const carriers = raw.messages.filter(
    ({ body: { msg_id: _id, in_reply_to: _requestId, ...payload }, sendPosition }) =>
      sendPosition >= request.sendPosition &&
      containsNumber(payload, key) &&
      containsNumber(payload, written),
  );
  const cluster = new Set(raw.messages.map(({ dest }) => dest).filter(isNode));
  return carriers.some((asked) => {
    const answer = raw.replyTo(asked) ?? reply;
    if (asked.dest !== node || answer?.src !== node || answer.sendPosition > (reply?.sendPosition ?? 0))
      return false;
    const copies = carriers.filter(
      ({ dest, sendPosition, arrivalPosition }) =>
        isNode(dest) && sendPosition > asked.arrivalPosition && arrivalPosition < answer.sendPosition,
    );
    const holders = new Set([node]);
    for (const { src, dest } of copies) {
      if (holders.has(src)) holders.add(dest);
    }
    return holders.size * 2 <= cluster.size;
  });
}

function isNullRead({ f, isOk, found }: RawCall): boolean {
  return f === "read" && isOk && found === "nothing";
}

export const REGISTER_PROOFS: Proofs = {
  "register-value-never-written": ({ operation, ...fact }, raw) => {
    const calls = listCalls(raw).filter(({ key }) => key === fact.key);
    return calls.some((call) => {
      const { f, key, found, written } = call;
      if (!call.isOk || !mayHaveExecuted(raw, call, operation.node)) return false;
      if (!isDeepStrictEqual(operation, { node: operation.node, f, found, written })) return false;
      const updates = calls.filter(
        (other) => other !== call && other.written === found && other.invoked < call.completed,
      );
      const expected = {
        node: call.reply?.src,
        f,
        key,
        from: f === "cas" ? found : null,
        outcome: { type: "ok", output: f === "read" ? found : null },
        hasFailedUpdate: updates.length > 0,
      };
      return updates.every(({ end }) => end.type === "fail") && isDeepStrictEqual(fact, expected);
    });
  },

  "register-no-round-trip": (fact, raw, shown) =>
    listCalls(raw).some((call) => shown.includes(call.request) && isAnsweredLocally(raw, call, fact)),

  "register-confirmed-early": ({ node, value }, raw, shown) =>
    listCalls(raw).some(
      (call) =>
        call.isOk &&
        call.written === value &&
        shown.includes(call.request) &&
        isConfirmedEarly(raw, call, node),
    ),

  "register-only-origin-refused": ({ node, value }, raw, shown) => {
    const calls = listCalls(raw);
    const asksForValue = ({ request: { body } }: RawCall) => JSON.stringify(body.to ?? body.value) === value;
    const casCalls = calls.filter(({ isOk, request }) => isOk && JSON.stringify(request.body.from) === value);
    return casCalls.some((cas) => {
      const [origin, ...rivals] = calls.filter((call) => asksForValue(call) && call.invoked < cas.completed);
      if (origin === undefined || rivals.length > 0 || !shown.includes(origin.request)) return false;
      return origin.end.type === "fail" && origin.reply?.src === node;
    });
  },

  "register-error-is-definite": ({ code }, raw, shown) =>
    listCalls(raw).some(
      ({ end, request, reply }) =>
        end.type === "fail" && shown.includes(request) && reply?.body.code === code,
    ),

  "register-null-reads": (fact, raw) => {
    const reads = listCalls(raw).filter(({ f, isOk }) => f === "read" && isOk);
    const nullReads = reads.filter(isNullRead).sort((a, b) => a.completed - b.completed);
    const [first] = nullReads;
    const areCounted = reads.length === fact.readCount && nullReads.length === fact.count;
    return areCounted && first !== undefined && mayHaveExecuted(raw, first, fact.node);
  },
};
