/**
 * Recognises that no message with the value was ever sent to the nodes that lack it.
 *
 *     c1 → n0   broadcast   message 5
 *     n0 → n1   gossip      values [5]
 *     n2 → c2   read_ok     messages []     (neither n0 nor n1 sent 5 to n2)
 *
 * This claims that a message does not exist, so all messages to the nodes concerned must be understood: a
 * value could otherwise travel in a form that is not visible. The cause is the first of these that applies:
 *
 * 1. A node sent other values to a lacking node, and left this one out (omitted-on-link.ts).
 * 2. The nodes never talk to each other.
 * 3. The value got to some nodes, but no further.
 * 4. The value never left the node that got it from the client.
 */
import { typeOf } from "@gossip-glomers/checkers";
import { explainIsolatedNodes } from "../../causes/isolated-nodes.ts";
import { isBetweenNodes } from "../../evidence/journal.ts";
import { type Cause, cause } from "../../finding/cause.ts";
import { findLoggedError } from "../../triage/stack-trace.ts";
import type { Claim } from "../../wording/claim.ts";
import { firstWords } from "../../wording/excerpts.ts";
import { phrase } from "../../wording/phrase.ts";
import { listHolders, type MissingValue } from "../missing-value.ts";
import type { MissingValueCause } from "./missing-value-cause.ts";
import { explainOmittedOnLink } from "./omitted-on-link.ts";

/** The quotation shares the story's word limit with the cause before it. */
const MAX_QUOTED_LOG_WORDS = 9;

export function explainNeverSent(missing: MissingValue): MissingValueCause | undefined {
  const { flow, spread, origin, lackingNodes } = missing;
  const wasSent = spread.messages.some(({ dest }) => lackingNodes.includes(dest));
  if (wasSent) return undefined;
  const areAllCarriersKnown = spread.listsAllCarriersTo([...listHolders(missing), ...lackingNodes]);
  if (!areAllCarriersKnown) return undefined;

  const omission = explainOmittedOnLink(missing);
  if (omission !== undefined) return omission;

  const doNodesTalk = [...flow.run.messages.values()].some(isBetweenNodes);
  const silence = doNodesTalk ? explainSilence(missing) : explainIsolation(missing);
  if (silence === undefined) return undefined;
  return { site: { kind: "sender", from: origin, to: lackingNodes[0] }, ...addLoggedError(missing, silence) };
}

function explainIsolation({ flow, origin }: MissingValue): Cause | undefined {
  const hasTopology = flow.journal.deliveriesTo(origin).some(({ message }) => typeOf(message) === "topology");
  // The broadcast workload names a node's neighbours, but the g-set workload does not.
  const whomToTell = hasTopology ? phrase("advice-no-neighbours") : phrase("advice-init-names-nodes");
  return explainIsolatedNodes(flow.run, origin, [phrase("advice-tell-others"), whomToTell]);
}

/** Nodes do talk, but none that had the value sent any values to the lacking nodes afterwards. */
function explainSilence(missing: MissingValue): Cause {
  const { spread, value, origin, lackingNodes } = missing;
  const hasLeftOrigin = spread.messages.some(({ src }) => src === origin);
  if (!hasLeftOrigin) return cause({ kind: "value-sent-to-no-node", node: origin, value });

  const holders = listHolders(missing);
  const claim: Claim = { kind: "value-not-sent-by-holders", holders, lackingNodes, value };
  return cause(claim, phrase("advice-send-to-all-neighbours"));
}

/** A background task that dies leaves the node running but silent. Its error is better than any guess. */
function addLoggedError({ flow, origin }: MissingValue, silence: Cause): Cause {
  const lines = (flow.run.logs.get(origin) ?? []).map(({ line }) => line);
  const error = findLoggedError(lines);
  if (error === null) return silence;
  // Python begins a warning with the full path of the file.
  const withoutDirectory = error.message.replace(/^\/\S*\//, "");
  const text = firstWords(withoutDirectory, MAX_QUOTED_LOG_WORDS);
  const logged: Claim = { kind: "node-logged", node: origin, text };
  return { ...silence, claims: [...silence.claims, logged], advice: phrase("advice-error-stops-sending") };
}
