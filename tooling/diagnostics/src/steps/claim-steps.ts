/** The messages that claims name as steps of a story. The last of them went wrong. */

import type { Run } from "@gossip-glomers/checkers";
import { isBetweenNodes } from "../evidence/journal.ts";
import type { Step } from "../story.ts";
import type { Claim } from "../wording/claim.ts";
import { phrase } from "../wording/phrase.ts";
import { formatBody, quotedStep } from "./quoted-steps.ts";
import { messageStep } from "./steps.ts";

export function claimSteps(run: Run, claims: readonly Claim[]): readonly Step[] {
  const steps = claims.flatMap((claim) => {
    const { messages = [] } = claim;
    const numbers = "earlier" in claim && "number" in claim ? [claim.earlier, claim.number] : [];
    return messages.flatMap((id, place) => {
      const message = run.messages.get(id);
      if (message === undefined) return [];
      if (
        (claim.kind === "overwrote-value" || claim.kind === "overwrote-newer-value") &&
        id === messages.at(-1)
      )
        return messageStep(run, message, {
          phrase: phrase("step-overwrites", {
            node: claim.node,
            by: claim.by,
            value: claim.value,
            lost: claim.lost,
          }),
        });
      const number = numbers.at(place - messages.length);
      // Of a longer message only the number matters that the claim is about.
      const isLong = isBetweenNodes(message) && formatBody(message) === "";
      return isLong && number !== undefined
        ? messageStep(run, message, {
            phrase: phrase("step-carries-number", { from: message.src, to: message.dest, number }),
          })
        : quotedStep(run, message);
    });
  });
  return steps.map((step, place) => (place === steps.length - 1 ? { ...step, isGuilty: true } : step));
}
