import type { Run } from "@gossip-glomers/history";
import { messageStep } from "../steps/steps.ts";
import type { Step } from "../story.ts";
import { phrase } from "../wording/phrase.ts";
import type { AcknowledgedExchange } from "./exchanges.ts";

/** `n0 lists offset 0 for key 7`. The history does not have these offsets, so the default step cannot say them. */
export function wrongListingStep(run: Run, { reply, key, offset }: AcknowledgedExchange): Step {
  const lists = phrase("step-lists-offset", { node: reply.src, key, offset });
  return messageStep(run, reply, { phrase: lists, isWrong: true, isGuilty: true });
}
