/**
 * Recognises that no message with the value was ever sent to the nodes that lack it.
 *
 *     c1 → n0   broadcast   message 5
 *     n0 → n1   gossip      values [5]
 *     n2 → c2   read_ok     messages []     (neither n0 nor n1 sent 5 to n2)
 */

import {
  bodyField,
  isBetweenNodes,
  isExactList,
  isExactRecord,
  type SendEvent,
  senderOf,
  typeOf,
} from "@gossip-glomers/trace";
import { explainHiddenChannel, explainIsolatedNodes } from "../../causes/isolated-nodes.ts";
import { describeFrame } from "../../crashes/thrown-error.ts";
import type { ValueFlow } from "../../evidence/value-flow.ts";
import { type Cause, joinCauses } from "../../finding/cause.ts";
import { findLoggedError } from "../../logs/stack-trace.ts";
import { firstWords } from "../../wording/excerpts.ts";
import { type Phrase, phrase } from "../../wording/phrase.ts";
import { findProcessedPosition, listHolders, type MissingValue } from "../missing-value.ts";
import type { MissingValueCause } from "./missing-value-cause.ts";

/** Keeps a quoted log line short, so that it does not distract from the cause. */
const MAX_QUOTED_LOG_WORDS = 9;

export function explainNeverSent(missing: MissingValue): MissingValueCause | undefined {
  const { flow, origin, request, arrivals, lackingNodes, losses } = missing;
  const neverSent = losses.filter(({ fate }) => fate.kind === "never-sent");
  const [loss] = neverSent;
  if (loss === undefined || neverSent.length < lackingNodes.length) return undefined;

  const hiddenChannel = explainHiddenChannel(flow.run);
  if (hiddenChannel !== undefined) return { ...hiddenChannel, node: origin };

  // Blame the first message that could have carried the value, or else the client's request.
  const omission = findOmission(missing);
  const shownLoss = neverSent.find(({ reader }) => reader === omission?.dest) ?? loss;
  const cause = explainIsolation(missing) ?? addLoggedError(missing, shownLoss.cause) ?? shownLoss.cause;
  if (omission === undefined || !mayBeForOtherValue(flow, omission))
    return { ...cause, node: senderOf(omission) ?? origin, omission, rootCause: omission ?? request };

  // The node sent this message to spread a different value, so the message is not at fault. Blame the handler
  // that received the missing value instead.
  const { dest: to } = omission;
  const node = senderOf(omission);
  const arrival = arrivals.get(node);
  const facts = flow.isForOneValue(omission) ? [phrase("other-value-sent", { node, to })] : [];
  return {
    ...joinCauses(cause, { facts }),
    node,
    messages: [omission],
    rootCause: arrival ?? request,
    endsInSilence: arrival !== undefined,
  };
}

/**
 * Whether the message was sent to spread just one other value. In a short run, we may not know which fields
 * carry values. We then require a body with exactly one candidate value and no list or object.
 */
function mayBeForOtherValue(flow: ValueFlow, message: SendEvent): boolean {
  if (flow.hasCarrierType(message)) return flow.isForOneValue(message);
  const fields = isExactRecord(message.body) ? Object.values(message.body) : [];
  const hasCollection = fields.some((field) => isExactList(field) || isExactRecord(field));
  return !hasCollection && flow.possiblyIn(message).length === 1;
}

/**
 * Finds the first message that could have delivered the value: the sender had the value, and the receiver
 * lacks it. Prefers message types that carry values.
 */
function findOmission(missing: MissingValue): SendEvent | undefined {
  const { flow, lackingNodes } = missing;
  const later = listHolders(missing).flatMap((node) =>
    flow.messageIndex
      .sentBetween(node, findProcessedPosition(missing, node), Number.POSITIVE_INFINITY)
      .filter(({ dest }) => lackingNodes.includes(dest)),
  );
  // `requestOf` finds nothing if the request had no msg_id, so also recognise replies by their `_ok` suffix.
  const isReply = (message: SendEvent): boolean =>
    flow.messageIndex.requestOf(message) !== undefined || typeOf(message).endsWith("_ok");
  return later.find((message) => flow.hasCarrierType(message)) ?? later.find((message) => !isReply(message));
}

function explainIsolation(missing: MissingValue): Cause | undefined {
  const { flow, origin } = missing;
  const isolation = explainIsolatedNodes(flow.run, origin);
  if (isolation === undefined) return undefined;
  const withError = addLoggedError(missing, isolation);
  if (withError !== undefined) return withError;

  // The node either never tries to send or does not know its peers, and the trace cannot tell which. Just
  // tell the user where the peers are listed: in `topology` for broadcast, or in `init` for g-set.
  const neighbours = describeNeighbours(missing);
  if (neighbours === undefined) return { ...isolation, advice: phrase("advice-init-names-nodes") };
  return joinCauses(isolation, { facts: [neighbours] });
}

/** Describes the neighbours of `origin`. Returns undefined if `origin` received no topology. */
function describeNeighbours({ flow, origin }: MissingValue): Phrase | undefined {
  const delivery = flow.messageIndex
    .deliveriesTo(origin)
    .find(({ message }) => typeOf(message) === "topology");
  const topology = delivery && bodyField(delivery.message, "topology");
  const neighbours = isExactRecord(topology) ? topology[origin] : undefined;
  if (!isExactList(neighbours)) return undefined;
  return phrase("topology-named-neighbours", { node: origin, neighbours: neighbours.map(String) });
}

/**
 * Looks for an error logged after the node's last request to a peer, and adds it to `cause`. Returns
 * undefined if there is none. The error may have killed a background task, leaving the node running but
 * silent.
 */
function addLoggedError({ flow, origin }: MissingValue, cause: Cause): Cause | undefined {
  const { run, messageIndex } = flow;
  const lastRequest = messageIndex
    .sentBy(origin)
    .findLast((message) => isBetweenNodes(message) && messageIndex.requestOf(message) === undefined);
  const laterLogs = (run.logs.get(origin) ?? []).filter(({ at }) => at >= (lastRequest?.at ?? 0));
  const error = findLoggedError(laterLogs.map(({ line }) => line));
  if (error === null) return undefined;
  // Strip the directory, because Python begins a warning with the file's full path.
  const withoutDirectory = error.message.replace(/^\/\S*\//, "");
  const text = firstWords(withoutDirectory, MAX_QUOTED_LOG_WORDS);
  const { facts, lines } = describeFrame(origin, error);
  const logged = phrase("node-logged", { node: origin, text });
  return joinCauses(cause, { facts: [logged, ...facts], lines });
}
