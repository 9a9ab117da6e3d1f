import type { ECHO_CLAIMS } from "../../src/echo/claims.ts";
import type { ProofsOf } from "./proof.ts";
import type { RawMessage, RawTrace } from "./raw-trace.ts";

/** What clients asked for, and what they got, in the order of the answers. */
function answered(raw: RawTrace) {
  return raw.events.flatMap((event) => {
    const request =
      event.kind === "op" &&
      event.op.type !== "invoke" &&
      event.op.f === "echo" &&
      raw.messages.find(({ id }) => id === event.request);
    const reply = event.kind === "op" ? raw.messages.find(({ id }) => id === event.reply) : undefined;
    return request ? [{ request, reply }] : [];
  });
}

/** An answer with the text of the claim's message, which another client had sent. */
const wrongEchoes = (raw: RawTrace, other: RawMessage) =>
  answered(raw).filter(
    ({ request, reply }) =>
      request !== other && reply?.body.echo === other.body.echo && request.body.echo !== other.body.echo,
  );
const isOf = ({ src, dest }: RawMessage, client: string, node: string): boolean =>
  src === client && dest === node;
const endOf = (raw: RawTrace, other: RawMessage): number =>
  answered(raw).find(({ request }) => request === other)?.reply?.sent ?? Number.POSITIVE_INFINITY;
const begins = (text: string, value: unknown): boolean => {
  const json = JSON.stringify(value ?? null);
  return text.includes("…") ? json.startsWith(text.replace(/….*$/, "")) : json === text;
};

export const ECHO_PROOFS: ProofsOf<typeof ECHO_CLAIMS> = {
  "echoed-wrongly": ({ node, text, echo }, raw) =>
    answered(raw).some(
      ({ request, reply }) =>
        reply?.src === node &&
        begins(text, request.body.echo) &&
        begins(typeof echo === "string" ? echo : echo.edn.replace(/^nil$/, "null"), reply.body.echo),
    ),
  "refused-to-echo": ({ node, text }, raw) =>
    answered(raw).some(
      ({ request, reply }) =>
        (reply?.src ?? request.dest) === node &&
        reply?.body.type !== "echo_ok" &&
        begins(text, request.body.echo),
    ),
  "has-the-same-number": (claim, raw) => {
    const other = raw.message(claim, 0);
    const isAlike = ({ request }: { readonly request: RawMessage }) => request.body.msg_id === claim.number;
    return (
      isOf(other, claim.client, claim.node) &&
      other.body.msg_id === claim.number &&
      wrongEchoes(raw, other).some(isAlike)
    );
  },
  "was-there-at-once": (claim, raw) => {
    const other = raw.message(claim, 0);
    return (
      isOf(other, claim.client, claim.node) &&
      wrongEchoes(raw, other).some(
        ({ request, reply }) =>
          other.arrived < (reply?.sent ?? 0) &&
          // It had read both and not answered either, or passed over the first.
          (endOf(raw, other) > (reply?.sent ?? 0) || other.arrived > request.arrived),
      )
    );
  },
  "ends-like-the-last": (claim, raw) => {
    const other = raw.message(claim, 0);
    return (
      other.dest === claim.node &&
      begins(claim.text, other.body.echo) &&
      answered(raw).some(({ request, reply }) => {
        const own = String(request.body.echo);
        const rest = String(other.body.echo).slice(own.length);
        return rest !== "" && reply?.body.echo === own + rest && other.arrived < reply.sent;
      })
    );
  },
  "was-sent-before": (claim, raw) => {
    const other = raw.message(claim, 0);
    return (
      isOf(other, claim.client, claim.other) &&
      wrongEchoes(raw, other).some(({ reply }) => other.sent < (reply?.sent ?? 0))
    );
  },
};
