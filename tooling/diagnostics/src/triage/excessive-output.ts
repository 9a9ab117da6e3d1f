/** A first question: did a node print more than can be read, in one line or in many? */

import { clientRequests, type Run, typeOf } from "@gossip-glomers/checkers";
import type { Nanoseconds, NodeFault } from "@gossip-glomers/history";
import type { ClaimedCase } from "../finding/build-case.ts";
import { messageStep } from "../steps/steps.ts";
import { phrase } from "../wording/phrase.ts";
import { hasTimedOut } from "./unanswered-requests.ts";

type Flood = Extract<NodeFault, { fault: "flood" }>;

export function explainExcessiveOutput(run: Run, node: string, flood: Flood, at: Nanoseconds): ClaimedCase {
  const { stream, reason, line } = flood;
  const explanation: ClaimedCase = {
    headline: { kind: "output-limit-exceeded", node, amount: reason, stream },
    advice: phrase("advice-maelstrom-reads-all-output"),
    steps: [],
    details: [phrase("detail-output", { stream, line })],
  };
  // The reply to a request that was open then was the overlong line, or was stuck behind the output.
  const unanswered = clientRequests(run).filter(
    (request) => request.node === node && request.at <= at && request.until >= at && hasTimedOut(request),
  );
  const request = unanswered[0]?.request;
  if (request === undefined || stream !== "stdout") return explanation;
  const sentence = phrase("step-prints-too-much", { node });
  return {
    ...explanation,
    claims: [
      { kind: "open-request-unanswered", name: typeOf(request), client: request.src, messages: [request.id] },
    ],
    steps: [
      messageStep(run, request),
      { role: "answer", phrase: sentence, at, node, isWrong: true, isGuilty: true },
    ],
    messages: unanswered.map(({ request: { id } }) => id),
  };
}
