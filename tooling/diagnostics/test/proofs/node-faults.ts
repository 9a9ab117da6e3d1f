/** Proofs of the claims about a node's violations of the protocol. */
import type { FAULT_CLAIMS } from "../../src/node-faults/claims.ts";
import { listFaults } from "./node-output.ts";
import type { ProofsOf } from "./proof.ts";
import { isQuotationOf, listCompletions, type RawTrace } from "./raw-trace.ts";

export const FAULT_PROOFS: ProofsOf<typeof FAULT_CLAIMS> = {
  "stdout-has-text": ({ node }, raw) => listNonJsonLines(raw, node).some(isText),
  "first-text-line": ({ node, excerpt }, raw) =>
    listNonJsonLines(raw, node).some((line) => isText(line) && isQuotationOf(excerpt, line)),
  "stdout-has-empty-line": ({ node }, raw) => listNonJsonLines(raw, node).some(isEmpty),
  "newlines-interleaved": ({ node }, raw) => {
    const [sharedLine] = listFaults(raw, node, "trailing-text");
    const emptyLines = listFaults(raw, node, "not-json").filter(({ line }) => isEmpty(line));
    return sharedLine !== undefined && emptyLines.some(({ at }) => at >= sharedLine.at);
  },
  "messages-share-line": ({ node }, raw) => listFaults(raw, node, "trailing-text").length > 0,
  "reply-lacks-newline": ({ node, client }, raw) =>
    listFaults(raw, node, "unterminated-reply").some(
      (fault) =>
        fault.client === client && raw.to(client).every(({ body }) => body.in_reply_to !== fault.request),
    ),
  "message-not-json": ({ node }, raw) => listNonJsonLines(raw, node).some(startsLikeMessage),
  "envelope-invalid": ({ node }, raw) => listFaults(raw, node, "malformed-message").length > 0,
  "parse-error": (claim, raw) => {
    const faults = [
      ...listFaults(raw, claim.node, "malformed-message"),
      ...listFaults(raw, claim.node, "not-json"),
    ];
    // The claim capitalizes the parser's error.
    return faults.some(({ reason }) => isQuotationOf(claim.reason.toLowerCase(), reason.toLowerCase()));
  },
  "output-limit-exceeded": ({ node, amount, stream }, raw) =>
    listFaults(raw, node, "flood").some((flood) => flood.reason === amount && flood.stream === stream),

  "destination-unknown": ({ node, address }, raw) => hasUnknownAddress(raw, node, "dest", address),
  "source-unknown": ({ node, address }, raw) => hasUnknownAddress(raw, node, "src", address),

  "reply-late": (claim, raw) => {
    const { request } = raw.cited(claim, "request");
    const repliedAt = raw.timeAt(request.sendPosition) + claim.latency;
    const replies = listFaults(raw, claim.node, "late-reply").filter(({ client }) => client === request.src);
    return request.body.type === claim.type && replies.some(({ at }) => at === repliedAt);
  },
  "client-timed-out": ({ client, timeout }, raw) =>
    listCompletions(raw).some((completion) => {
      const request = raw.messages.find(({ id }) => id === completion.request);
      if (completion.client !== client || request === undefined) return false;
      return completion.op.time - raw.timeAt(request.sendPosition) === timeout;
    }),
  "reply-to-closed-client": ({ node, client }, raw) =>
    listFaults(raw, node, "late-reply").some((reply) => reply.client === client),
  "reply-unrequested": ({ node, client, type }, raw) => {
    const replies = listFaults(raw, node, "late-reply").filter((reply) => reply.client === client);
    const wasRequested = raw.to(node).some(({ src, body }) => src === client && `${body.type}_ok` === type);
    return replies.some(({ line }) => line.includes(`"${type}"`)) && !wasRequested;
  },
};

function listNonJsonLines(raw: RawTrace, node: string): readonly string[] {
  return listFaults(raw, node, "not-json").map(({ line }) => line);
}

function isEmpty(line: string): boolean {
  return line.trim() === "";
}

function startsLikeMessage(line: string): boolean {
  return /^\s*[{\ufeff]/.test(line);
}

function isText(line: string): boolean {
  return !isEmpty(line) && !startsLikeMessage(line);
}

function hasUnknownAddress(raw: RawTrace, node: string, field: "src" | "dest", quotation: string): boolean {
  return listFaults(raw, node, "unknown-address").some(
    ({ line, address }) => JSON.parse(line)[field] === address && isQuotationOf(quotation, address),
  );
}
