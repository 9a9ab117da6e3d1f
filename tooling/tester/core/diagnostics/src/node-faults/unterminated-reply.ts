/**
 * Explains a reply that was written to stdout without a trailing newline. The host detects this when the run
 * ends.
 *
 *     c2 → n0   echo
 *     stdout of n0:   {"src":"n0","dest":"c2","body":{…}}     (and no newline, ever)
 */
import {
  bodyField,
  clientRequests,
  type NodeFault,
  type NodeFaultEvent,
  type Run,
} from "@gossip-glomers/trace";
import type { CaseDraft } from "../cases/build-case.ts";
import type { Step } from "../finding/story.ts";
import { listWitnessSteps } from "../steps/witness-steps.ts";
import { truncateLine } from "../wording/excerpts.ts";
import { phrase } from "../wording/phrase.ts";

export function explainUnterminatedReply(
  run: Run,
  { node, at }: NodeFaultEvent,
  { line, client, request: msgId }: Extract<NodeFault, { readonly fault: "unterminated-reply" }>,
): CaseDraft {
  const explanation: CaseDraft = {
    headline: phrase("reply-lacks-newline", { node, client }),
    advice: phrase("advice-terminate-line"),
    steps: [],
    details: [phrase("detail-output", { stream: "stdout", line: truncateLine(line) })],
  };
  const asked = clientRequests(run).find(
    ({ request }) => request.src === client && bodyField(request, "msg_id") === msgId,
  );
  if (asked === undefined) return explanation;
  const givesUp: Step = {
    role: "silence",
    phrase: phrase("step-gives-up", { client }),
    at: Math.min(asked.until, at),
    node,
  };
  // Use the request's time. The fault began then, although the host records it only when the run ends.
  const steps = listWitnessSteps(run, { messages: [asked.request], symptom: givesUp });
  return { ...explanation, steps, at: asked.at, messages: [asked.request.id] };
}
