/**
 * Collects the evidence for a missing value: the add operation, reads with and without the value, and the
 * value's route between nodes.
 */

import type { ElementTimeline, SetRead } from "@gossip-glomers/checkers";
import { type Datum, type Run, type SendEvent, senderOf } from "@gossip-glomers/trace";
import { findAskedNode } from "../evidence/operations.ts";
import type { Focus } from "../steps/focus-kinds.ts";
import { findMistakableReply } from "../steps/reused-ids.ts";
import type { WitnessOperation } from "../steps/witness-operation.ts";
import type { MessageView, Witness } from "../steps/witness-steps.ts";
import type { MissingValueCause } from "./causes/missing-value-cause.ts";
import { findLastReadWith, type MissingValue } from "./missing-value.ts";

/** In a larger cluster, a story shows only the route to the node that dropped the value. */
const MAX_NODES_FOR_ALL_ROUTES = 7;

/**
 * The reads to show: one that lacks the value, and one that contains it. More reads would only repeat the
 * symptom.
 */
interface ShownReads {
  readonly without: SetRead | null | undefined;
  readonly with: SetRead | null | undefined;
}

/** Lists the operations to draw: the add, and the reads without and with the element. */
export function listSetOperations(
  run: Run,
  { element, add }: ElementTimeline,
  reads: ShownReads,
): readonly WitnessOperation[] {
  const node = findAskedNode(run, add.invocation);
  const addition: WitnessOperation = {
    operation: add.completion?.type === "ok" ? add.completion : add.invocation,
    focus: { on: "element", element },
    request: node === undefined ? {} : { gives: [node] },
  };
  const operations = [addition];
  if (reads.without) operations.push(describeRead(run, reads.without, element, "missing"));
  if (reads.with) operations.push(describeRead(run, reads.with, element, "present"));
  return operations;
}

/**
 * Chooses which reads to show besides `cause.read`. Prefers reads at the node involved in the cause. A read
 * that contains the value is shown for only two reasons: to prove that the node later forgot the value, or
 * that an unacknowledged add took effect.
 */
export function chooseReads(
  missing: MissingValue,
  { node, read, rootCause, cited = [], messages = [] }: MissingValueCause,
  { add, lastPresent }: ElementTimeline,
  readsWithout: readonly SetRead[],
): ShownReads {
  const { flow, origin } = missing;
  const proofOfAdd = add.completion?.type === "ok" ? undefined : lastPresent;
  if (read !== undefined) return { without: undefined, with: findLastReadWith(missing, node) ?? proofOfAdd };
  const receivers = [rootCause, ...messages, ...cited.toReversed()].flatMap((message) => message?.dest ?? []);
  for (const reader of [...receivers, origin]) {
    const without = readsWithout.find(({ completion }) => findAskedNode(flow.run, completion) === reader);
    if (without !== undefined) return { without, with: proofOfAdd };
  }
  return { without: readsWithout[0], with: proofOfAdd };
}

export function buildMissingValueWitness(
  missing: MissingValue,
  cause: MissingValueCause,
  operations: readonly WitnessOperation[],
): Witness {
  const { flow, value } = missing;
  const { read, omission, messages = [], suspects = [] } = cause;
  const causeReads: WitnessOperation[] = [];
  if (read !== undefined) {
    const wrongRead = describeRead(flow.run, read, value, "missing");
    // Blame the read, unless a kill explains the loss.
    const isBlamed = cause.faultSteps === undefined;
    causeReads.push(
      isBlamed ? { ...wrongRead, reply: { ...wrongRead.reply, isRootCause: true } } : wrongRead,
    );
  }
  // Omit the cited read requests, because the step for each reply already names the client.
  const cited = (cause.cited ?? []).filter(
    ({ id }) => !missing.lackingNodes.some((node) => isReadRequestAt(missing, node, id)),
  );
  const route = listRoute(missing, cause.node);
  function viewMessage(message: SendEvent): MessageView {
    if (message === omission) return { focus: { on: "dissemination", dissemination: missing.dissemination } };
    if (suspects.includes(message) && !route.includes(message)) return { mayHaveErased: true };
    return describeCarrier(missing, message);
  }
  return {
    operations: [...causeReads, ...operations],
    cause: { ...cause, cited },
    rootCause: cause.rootCause,
    messages: [...messages, ...route, ...suspects, ...listContext(missing, cause, operations)],
    viewMessage,
  };
}

/**
 * Lists extra messages to show as context. If a lost message explains the failure, omits the value's routes
 * to uninvolved nodes.
 */
function listContext(
  missing: MissingValue,
  { cited = [], messages = [], rootCause = cited.at(-1), endsInSilence }: MissingValueCause,
  operations: readonly WitnessOperation[],
): readonly SendEvent[] {
  const { run, nodes } = missing.flow;
  const isSmallCluster = nodes.length <= MAX_NODES_FOR_ALL_ROUTES;
  const blamesLossOrSilence = rootCause !== undefined && (!run.deliveries.has(rootCause.id) || endsInSilence);
  if (!blamesLossOrSilence) return isSmallCluster ? [...missing.arrivals.values()] : [];

  const mistakableReply = findMistakableReply(run, rootCause);
  const replies = mistakableReply === undefined ? [] : [mistakableReply];
  if (!isSmallCluster) return replies;
  const lost = [...cited, ...messages].filter(({ id }) => run.drops.has(id));
  const senders = [...lost, ...replies].map((message) => senderOf(message));
  const askedNodes = operations.flatMap(({ operation }) => findAskedNode(run, operation) ?? []);
  return [...replies, ...[...senders, ...askedNodes].flatMap((node) => listRoute(missing, node))];
}

function isReadRequestAt({ readsAt }: MissingValue, node: string, id: number): boolean {
  return readsAt(node).some(({ request }) => request.id === id);
}

function describeRead(
  run: Run,
  { completion }: SetRead,
  element: Datum,
  presence: "present" | "missing",
): WitnessOperation {
  const node = findAskedNode(run, completion);
  const nodes = node === undefined ? [] : [node];
  const reply = presence === "present" ? { gives: nodes } : { takes: nodes, isWrong: true };
  return { operation: completion, focus: { on: "element", element }, request: null, reply };
}

/**
 * If the message is known to carry the value, shows it as delivering the value. Other messages are quoted
 * verbatim.
 */
function describeCarrier(
  { flow, dissemination, lackingNodes }: MissingValue,
  message: SendEvent,
): MessageView {
  if (!dissemination.isCertain || !dissemination.messages.includes(message)) return {};
  const focus: Focus = { on: "dissemination", dissemination };
  if (!flow.run.deliveries.has(message.id)) return { focus };
  const gives = [message.dest];
  // Quote the whole body if the receiver ignored the value, since other fields may explain why.
  return lackingNodes.includes(message.dest) ? { gives } : { focus, gives };
}

/** Follows the value backwards from `destination` to its origin, and lists the messages in that order. */
function listRoute({ arrivals }: MissingValue, destination: string): readonly SendEvent[] {
  const route: SendEvent[] = [];
  let message = arrivals.get(destination);
  while (message !== undefined && !route.includes(message)) {
    route.push(message);
    message = arrivals.get(senderOf(message));
  }
  return route;
}
