/** Recognises that no message with the value was ever sent to the nodes that lack it. */
import { typeOf } from "@gossip-glomers/checkers";
import { explainIsolatedNodes } from "../../causes/isolated-nodes.ts";
import { isBetweenNodes } from "../../evidence/journal.ts";
import { type Cause, cause } from "../../finding/cause.ts";
import { findLoggedError } from "../../triage/stack-trace.ts";
import type { Claim } from "../../wording/claim.ts";
import { firstWords } from "../../wording/excerpts.ts";
import { phrase } from "../../wording/phrase.ts";
import { listHolders, type MissingValue } from "../missing-value.ts";
import { explainEmptyField } from "./empty-field.ts";
import type { MissingValueCause } from "./missing-value-cause.ts";
import { explainOmittedOnLink } from "./omitted-on-link.ts";

const MAX_QUOTED_LOG_WORDS = 9;

type CauseAtOrigin = Omit<MissingValueCause, "site">;

export function explainNeverSent(missing: MissingValue): MissingValueCause | undefined {
  const { flow, spread, origin, lackingNodes } = missing;
  const wasSent = spread.messages.some(({ dest }) => lackingNodes.includes(dest));
  if (wasSent || !spread.listsAllCarriersTo([...listHolders(missing), ...lackingNodes])) return undefined;

  const omission = explainOmittedOnLink(missing);
  if (omission !== undefined) return omission;

  const doNodesTalk = [...flow.run.messages.values()].some(isBetweenNodes);
  const silence = doNodesTalk ? explainSilence(missing) : explainIsolation(missing);
  if (silence === undefined) return undefined;
  return { site: { kind: "sender", from: origin, to: lackingNodes[0] }, ...addLoggedError(missing, silence) };
}

function explainIsolation({ flow, origin }: MissingValue): Cause | undefined {
  const hasTopology = flow.journal.deliveriesTo(origin).some(({ message }) => typeOf(message) === "topology");
  const whomToTell = hasTopology ? phrase("advice-no-neighbours") : phrase("advice-init-names-nodes");
  return explainIsolatedNodes(flow.run, origin, [phrase("advice-tell-others"), whomToTell]);
}

/** Nodes do talk, but none that had the value sent any values to the lacking nodes afterwards. */
function explainSilence(missing: MissingValue): CauseAtOrigin {
  const { flow, spread, value, origin, request, lackingNodes } = missing;
  const stopped = explainStoppedGossip(missing);
  if (stopped !== undefined) return stopped;

  if (spread.messages.some(({ src }) => src === origin)) {
    const holders = listHolders(missing);
    const claim: Claim = { kind: "value-not-sent-by-holders", holders, lackingNodes, value };
    return cause(claim, phrase("advice-send-to-all-neighbours"));
  }
  const emptyField = request && explainEmptyField(flow.run, request);
  return emptyField ?? cause({ kind: "value-sent-to-no-node", node: origin, value });
}

/** Recognises gossip that ended before clients had added even half of the values. */
function explainStoppedGossip({ flow }: MissingValue): Cause | undefined {
  const messages = [...flow.run.messages.values()];
  const last = messages.findLast(isBetweenNodes);
  if (last === undefined) return undefined;
  const laterAdds = messages.filter(({ id }) => id > last.id && flow.writtenValues.inRequest(id).length > 0);
  if (laterAdds.length <= flow.writtenValues.all.length / 2) return undefined;
  const claim: Claim = { kind: "all-nodes-stopped-sending", at: last.at, messages: [last.id] };
  return cause(claim, phrase("advice-timer-fires-once"));
}

/** A background task that dies leaves the node running but silent. Its error is better than any guess. */
function addLoggedError({ flow, origin }: MissingValue, silence: CauseAtOrigin): CauseAtOrigin {
  const lines = (flow.run.logs.get(origin) ?? []).map(({ line }) => line);
  const error = findLoggedError(lines);
  if (error === null) return silence;
  const withoutDirectory = error.message.replace(/^\/\S*\//, "");
  const text = firstWords(withoutDirectory, MAX_QUOTED_LOG_WORDS);
  const logged: Claim = { kind: "node-logged", node: origin, text };
  return { ...silence, claims: [...silence.claims, logged], advice: phrase("advice-error-stops-sending") };
}
