import type { SendEvent } from "@gossip-glomers/history";
import type { Explanation, Missing } from "../causes/missing.ts";
import { explainStaleServiceRead } from "../causes/service-reads.ts";
import { explainIgnoredFailure, explainOverwrite } from "../causes/service-updates.ts";
import { callContains, listServiceCalls, type ServiceCall } from "../evidence/service-calls.ts";
import type { Cause } from "../finding/cause.ts";

export function whyLostAtService(missing: Missing): Explanation | undefined {
  const { flow: knowledge, fact, lacking } = missing;
  const calls = listServiceCalls(knowledge.run);
  const last = calls.findLast(({ type, node }) => type === "read" && lacking.includes(node));
  const old =
    last && callContains(last.previousUpdate, fact.value) && !callContains(last, fact.value)
      ? explainStaleServiceRead(last)
      : undefined;
  const stale = old && last && blaming(last.reply, last, missing, old);
  return takenAway(calls, missing) ?? refused(calls, missing) ?? stale;
}

function blaming({ id }: SendEvent, { service }: ServiceCall, { origin }: Missing, why: Cause): Explanation {
  return { link: { kind: "untold", from: origin, to: service }, guilty: id, ...why };
}

/** The last change that took the fact away. */
function takenAway(calls: readonly ServiceCall[], lost: Missing): Explanation | undefined {
  const over = calls.findLast(
    (call) =>
      call.type !== "read" &&
      call.isOk &&
      callContains(call.previousUpdate, lost.fact.value) &&
      !callContains(call, lost.fact.value),
  );
  const why = over && explainOverwrite(over);
  return why && blaming(over.request, over, lost, why);
}

/** Every attempt to store it was refused, and a client was told that all was well. */
function refused(calls: readonly ServiceCall[], lost: Missing): Explanation | undefined {
  const tries = calls.filter((call) => call.type !== "read" && callContains(call, lost.fact.value));
  const last = tries.at(-1);
  if (last === undefined || tries.some(({ isOk: isDone }) => isDone)) return undefined;
  return blaming(last.reply, last, lost, explainIgnoredFailure(last, lost.fact.value, false));
}
