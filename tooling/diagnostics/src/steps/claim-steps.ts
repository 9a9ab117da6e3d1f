import type { Run } from "@gossip-glomers/checkers";
import type { SendEvent } from "@gossip-glomers/history";
import { isBetweenNodes } from "../evidence/journal.ts";
import type { Step } from "../story.ts";
import { hasShortBody } from "../wording/body-excerpt.ts";
import type { Claim } from "../wording/claim.ts";
import { phrase } from "../wording/phrase.ts";
import { quotedStep } from "./quoted-steps.ts";
import { messageStep } from "./steps.ts";

/** Returns a step for each message that the claims cite, and marks the last one as the root cause. */
export function claimSteps(run: Run, claims: readonly Claim[]): readonly Step[] {
  const steps: Step[] = [];
  for (const claim of claims) {
    const { messages: ids = [] } = claim;
    for (const [index, id] of ids.entries()) {
      const message = run.messages.get(id);
      if (message !== undefined) steps.push(citedStep(run, claim, message, index - ids.length));
    }
  }
  const last = steps.pop();
  return last === undefined ? [] : [...steps, { ...last, isGuilty: true }];
}

/** @param indexFromEnd -1 for the last message that the claim cites */
function citedStep(run: Run, claim: Claim, message: SendEvent, indexFromEnd: number): Step {
  const isOverwrite = claim.kind === "overwrote-value" || claim.kind === "overwrote-newer-value";
  if (isOverwrite && message.id === claim.messages?.at(-1)) {
    const { node, by, value, lost } = claim;
    return messageStep(run, message, { phrase: phrase("step-overwrites", { node, by, value, lost }) });
  }
  // A claim with the params `earlier` and `number` cites the messages with those numbers last. A message that
  // is too long to quote is reduced to its number.
  const numbers = "earlier" in claim && "number" in claim ? [claim.earlier, claim.number] : [];
  const number = numbers.at(indexFromEnd);
  if (number === undefined || !isBetweenNodes(message) || hasShortBody(message))
    return quotedStep(run, message);
  const carries = phrase("step-carries-number", { from: message.src, to: message.dest, number });
  return messageStep(run, message, { phrase: carries });
}
