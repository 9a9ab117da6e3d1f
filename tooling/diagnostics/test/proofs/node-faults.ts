/** Checks of what is claimed of lines that nodes print, and of how they end. */
import type { NodeFault, NodeFaultEvent } from "@gossip-glomers/history";
import type { FAULT_CLAIMS } from "../../src/node-faults/claims.ts";
import type { ProofsOf } from "./proof.ts";
import { isQuotationOf, listCompletions, type RawTrace } from "./raw-trace.ts";

type Fault<Kind extends NodeFault["fault"]> = Extract<NodeFault, { readonly fault: Kind }>;

/** Whether a node has such a fault. */
function has<Kind extends NodeFault["fault"]>(
  raw: RawTrace,
  node: string,
  kind: Kind,
  isSo: (fault: Fault<Kind>, event: NodeFaultEvent) => boolean = () => true,
): boolean {
  const isOf = (fault: NodeFault): fault is Fault<Kind> => fault.fault === kind;
  return raw.events.some(
    (event) => event.kind === "fault" && event.node === node && isOf(event.fault) && isSo(event.fault, event),
  );
}
const isLikeMessage = (line: string): boolean => /^\s*[{\ufeff]/.test(line);

export const FAULT_PROOFS: ProofsOf<typeof FAULT_CLAIMS> = {
  "printed-text": ({ node }, raw) =>
    has(raw, node, "not-json", ({ line }) => line.trim() !== "" && !isLikeMessage(line)),
  "first-such-line": ({ node, text }, raw) =>
    has(raw, node, "not-json", ({ line }) => isQuotationOf(text, line)),
  "printed-an-empty-line": ({ node }, raw) => has(raw, node, "not-json", ({ line }) => line.trim() === ""),
  "printed-two-and-a-gap": ({ node }, raw) =>
    has(raw, node, "trailing-text", (_, { at }) =>
      has(raw, node, "not-json", ({ line }, gap) => line.trim() === "" && gap.at >= at),
    ),
  "printed-two-mixed": ({ node }, raw) =>
    has(raw, node, "not-json", ({ line }) => line.split('"dest"').length > 2),
  "printed-no-json": ({ node }, raw) => has(raw, node, "not-json", ({ line }) => isLikeMessage(line)),
  "printed-two": ({ node }, raw) => has(raw, node, "trailing-text"),
  "printed-too-much": ({ node, text, name }, raw) =>
    has(raw, node, "flood", ({ reason, stream }) => reason === text && stream === name),
  "has-a-wrong-envelope": ({ node }, raw) => has(raw, node, "malformed-message"),
  "is-broken": ({ node, text }, raw) => {
    const isSaid = ({ reason }: { readonly reason: string }) =>
      isQuotationOf(text.slice(1), reason.trim().slice(1));
    return has(raw, node, "malformed-message", isSaid) || has(raw, node, "not-json", isSaid);
  },
  "sent-to-nobody": ({ node, text }, raw) =>
    has(
      raw,
      node,
      "unknown-address",
      ({ line, address }) => isQuotationOf(text, address) && !isSender(line, address),
    ),
  "sent-as-nobody": ({ node, text }, raw) =>
    has(
      raw,
      node,
      "unknown-address",
      ({ line, address }) => isQuotationOf(text, address) && isSender(line, address),
    ),
  "took-too-long": (claim, raw) => {
    const request = raw.message(claim, 0);
    const isMeant = ({ client }: Fault<"late-reply">, { at }: NodeFaultEvent) =>
      client === request.src && at - raw.timeAt(request.sent) === claim.time;
    return request.body.type === claim.type && has(raw, claim.node, "late-reply", isMeant);
  },
  "came-when-it-had-left": ({ node, client }, raw) =>
    has(raw, node, "late-reply", (fault) => fault.client === client),
  "never-asked": ({ node, client, type }, raw) =>
    has(raw, node, "late-reply", (fault) => fault.client === client && fault.line.includes(type)) &&
    !raw.messages.some((one) => one.src === client && one.dest === node && `${one.body.type}_ok` === type),
  "left-after": ({ client, time }, raw) =>
    listCompletions(raw).some((event) => {
      const request = raw.messages.find(({ id }) => id === event.request);
      return (
        event.client === client && request !== undefined && event.op.time - raw.timeAt(request.sent) === time
      );
    }),
  "was-ended": ({ node, name }, raw) => has(raw, node, "exited", ({ signal }) => signal === name),
  "ended-by-itself": ({ node, number, text }, raw) =>
    has(
      raw,
      node,
      "exited",
      ({ code, stderr }) => code === number && stderr.some((line) => isQuotationOf(text, line)),
    ),
  "ended-without-a-word": ({ node, number }, raw) =>
    has(
      raw,
      node,
      "exited",
      ({ code, stderr }) => code === number && stderr.every((line) => line.trim() === ""),
    ),
  "left-open": (claim, raw) => {
    const request = raw.message(claim, 0);
    return (
      request.src === claim.client && request.body.type === claim.type && raw.replyTo(request) === undefined
    );
  },
  "got-last": (claim, raw) => {
    const message = raw.message(claim, 0);
    return message.src === claim.other && message.body.type === claim.type;
  },
  "got-nothing": ({ node }, raw) =>
    has(raw, node, "exited", (_, { at }) =>
      raw.messages.every(({ dest, arrived }) => dest !== node || raw.timeAt(arrived) > at),
    ),
};

function isSender(line: string, address: string): boolean {
  return JSON.parse(line).src === address;
}
