/** Explains why a user-defined invariant failed. The story shows the messages that the invariant cited. */
import type { NodeFault, Run } from "@gossip-glomers/trace";
import type { CaseDraft } from "../cases/build-case.ts";
import { listWitnessSteps } from "../steps/witness-steps.ts";
import { phrase } from "../wording/phrase.ts";

type BrokenInvariant = Extract<NodeFault, { fault: "broken-invariant" }>;

export function explainBrokenInvariant(run: Run, { name, text, messages }: BrokenInvariant): CaseDraft {
  const sent = messages.flatMap((id) => run.messages.get(id) ?? []).sort((a, b) => b.id - a.id);
  const [latest] = sent;
  return {
    headline: phrase("invariant-broken", { name }),
    facts: [phrase("invariant-reports", { text })],
    steps: listWitnessSteps(run, { messages: sent, symptom: latest }),
    messages,
    signature: name,
    // Use the message's time, because the fault event is recorded at the end of the trace.
    ...(latest !== undefined && { at: latest.at }),
  };
}
