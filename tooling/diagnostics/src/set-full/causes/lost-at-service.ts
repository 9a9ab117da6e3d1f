/** Recognises how a value gets lost when nodes keep the set in a key-value service. */
import type { SendEvent } from "@gossip-glomers/history";
import { explainStaleServiceRead } from "../../causes/service-reads.ts";
import { explainIgnoredFailure, explainOverwrite } from "../../causes/service-updates.ts";
import { callContains, listServiceCalls, type ServiceCall } from "../../evidence/service-calls.ts";
import type { Cause } from "../../finding/cause.ts";
import type { MissingValue } from "../missing-value.ts";
import type { MissingValueCause } from "./missing-value-cause.ts";

export function explainLostAtService(missing: MissingValue): MissingValueCause | undefined {
  const { flow, value, origin, lackingNodes } = missing;
  const calls = listServiceCalls(flow.run);
  const updates = calls.filter(({ type }) => type !== "read");
  const isValueGone = (call: ServiceCall) =>
    callContains(call.previousUpdate, value) && !callContains(call, value);

  const overwrite = updates.findLast((update) => update.isOk && isValueGone(update));
  if (overwrite !== undefined)
    return blameCall(origin, overwrite, overwrite.request, explainOverwrite(overwrite));

  const attempts = updates.filter((update) => callContains(update, value));
  const lastAttempt = attempts.at(-1);
  if (lastAttempt !== undefined && attempts.every(({ isOk }) => !isOk))
    return blameCall(
      origin,
      lastAttempt,
      lastAttempt.reply,
      explainIgnoredFailure(lastAttempt, value, { isAdd: false }),
    );

  const lastRead = calls.findLast(({ type, node }) => type === "read" && lackingNodes.includes(node));
  if (lastRead !== undefined && isValueGone(lastRead))
    return blameCall(origin, lastRead, lastRead.reply, explainStaleServiceRead(lastRead));
  return undefined;
}

function blameCall(
  origin: string,
  call: ServiceCall,
  rootCause: SendEvent,
  cause: Cause | undefined,
): MissingValueCause | undefined {
  if (cause === undefined) return undefined;
  const site = { kind: "sender", from: origin, to: call.service } as const;
  return { site, claims: cause.claims, advice: cause.advice, rootCause };
}
