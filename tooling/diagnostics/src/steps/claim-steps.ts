/** Turns the messages that the claims of a cause cite into the steps of its story. */
import type { Run, SendEvent } from "@gossip-glomers/history";
import type { Step } from "../story.ts";
import type { Claim } from "../wording/claim.ts";
import { phrase } from "../wording/phrase.ts";
import { quotedStep } from "./quoted-steps.ts";
import { messageStep } from "./steps.ts";

/** Returns a step for each message that the claims cite, and marks the last one as the root cause. */
export function claimSteps(run: Run, claims: readonly Claim[]): readonly Step[] {
  const steps: Step[] = [];
  for (const claim of claims) {
    const { messages: ids = [] } = claim;
    for (const id of ids) {
      const message = run.messages.get(id);
      if (message !== undefined) steps.push(citedStep(run, claim, message));
    }
  }
  const last = steps.pop();
  return last === undefined ? [] : [...steps, { ...last, isGuilty: true }];
}

/** An overwrite is described by its effect, because the body of the write does not show what was lost. */
function citedStep(run: Run, claim: Claim, message: SendEvent): Step {
  const isOverwrite =
    claim.kind === "overwrote-value" ||
    claim.kind === "overwrote-newer-value" ||
    claim.kind === "overwrote-with-relayed-value";
  if (isOverwrite && message.id === claim.messages?.at(-1)) {
    const { node, by, value, lost } = claim;
    return messageStep(run, message, { phrase: phrase("step-overwrites", { node, by, value, lost }) });
  }
  return quotedStep(run, message);
}
