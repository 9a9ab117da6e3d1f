/**
 * Explains a node that exceeded the host's limit on its output, with one overlong line or with too many
 * lines.
 *
 * Excessive output on stdout also explains why pending requests timed out: each reply was either the overlong
 * line itself, or queued behind it.
 */

import { clientRequests, type Nanoseconds, type NodeFault, type Run, typeOf } from "@gossip-glomers/trace";
import type { CaseDraft } from "../cases/build-case.ts";
import { listWitnessSteps } from "../steps/witness-steps.ts";
import { phrase } from "../wording/phrase.ts";

type Flood = Extract<NodeFault, { fault: "flood" }>;

export function explainExcessiveOutput(run: Run, node: string, flood: Flood, at: Nanoseconds): CaseDraft {
  const { stream, reason, line } = flood;
  const explanation: CaseDraft = {
    headline: phrase("output-limit-exceeded", { node, amount: reason, stream }),
    advice: phrase("advice-maelstrom-reads-all-output"),
    steps: [],
    // By default, a `flood` finding is treated as a message storm. Classify this one as bad output.
    traits: { question: "bad-output", reach: "requests" },
    details: [phrase("detail-output", { stream, line })],
  };
  const open = clientRequests(run).filter(
    (request) => request.node === node && request.at <= at && at <= request.until,
  );
  const unanswered = open.filter((request) => request.hasTimedOut);
  const request = unanswered[0]?.request;
  if (request === undefined || stream !== "stdout") return explanation;
  const sentence = phrase("step-prints-too-much", { node });
  return {
    ...explanation,
    facts: [phrase("open-request-unanswered", { name: typeOf(request), client: request.src })],
    steps: listWitnessSteps(run, {
      messages: [request],
      symptom: { role: "answer", phrase: sentence, at, node },
    }),
    messages: unanswered.map(({ request: { id } }) => id),
  };
}
