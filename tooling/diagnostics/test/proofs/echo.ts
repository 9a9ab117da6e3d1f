/** Proofs of the claims about echoes. */
import { type ExactJson, printExactJson } from "@gossip-glomers/history";
import type { ECHO_CLAIMS } from "../../src/echo/claims.ts";
import type { ProofsOf } from "./proof.ts";
import { listCompletions, type RawMessage, type RawTrace } from "./raw-trace.ts";

interface EchoCall {
  readonly request: RawMessage;
  readonly reply: RawMessage | undefined;
}

function listEchoCalls(raw: RawTrace): EchoCall[] {
  const calls: EchoCall[] = [];
  for (const completion of listCompletions(raw)) {
    const request = raw.messages.find(({ id }) => id === completion.request);
    const reply = raw.messages.find(({ id }) => id === completion.reply);
    if (request !== undefined) calls.push({ request, reply });
  }
  return calls;
}

/** For a client's text, which is a string, JSON and EDN are the same. */
function printEcho({ body }: RawMessage): string {
  const echo: ExactJson | undefined = body.echo;
  return echo === undefined ? "nil" : printExactJson(echo);
}

export const ECHO_PROOFS: ProofsOf<typeof ECHO_CLAIMS> = {
  "echo-mismatch": ({ node, text, echo }, raw) =>
    listEchoCalls(raw).some(
      ({ request, reply }) =>
        reply?.src === node &&
        printEcho(request) === text.edn &&
        printEcho(reply) === (typeof echo === "string" ? echo : echo.edn) &&
        printEcho(reply) !== printEcho(request),
    ),

  "echo-refused": ({ node, text }, raw) =>
    listEchoCalls(raw).some(
      ({ request, reply }) =>
        (reply?.src ?? request.dest) === node &&
        reply?.body.type !== "echo_ok" &&
        printEcho(request) === text.edn,
    ),
};
