/** The witness of a missing value: its add, the reads with and without it, and the route that it took. */
import type { ElementTimeline, SetRead } from "@gossip-glomers/checkers";
import { type Datum, type Operation, type Run, type SendEvent, typeOf } from "@gossip-glomers/history";
import { appendDeliveryOutcome } from "../steps/quoted-steps.ts";
import { findMistakableReply } from "../steps/reused-ids.ts";
import type { MessageWording, Witness, WitnessOperation } from "../steps/witness-steps.ts";
import { historyValue, phrase } from "../wording/phrase.ts";
import type { MissingValueCause } from "./causes/missing-value-cause.ts";
import type { MissingValue } from "./missing-value.ts";
import { listEmbeddedNumbers } from "./node-reads.ts";

/** In a larger cluster, a story shows only the route to the node that dropped the value. */
const MAX_NODES_FOR_ALL_ROUTES = 7;

const MAX_READS_WITHOUT = 2;

/** Returns the add, at most two reads that lack the element, and the last that has it. */
export function listSetOperations(
  run: Run,
  { element, add, lastPresent }: ElementTimeline,
  readsWithout: readonly SetRead[],
): readonly WitnessOperation[] {
  const params = getStepParams(run, add.invocation, element);
  const { node } = params;
  const addition = {
    operation: add.completion?.type === "ok" ? add.completion : add.invocation,
    request: { phrase: phrase("step-gives-value", params), ...(node === null ? {} : { gives: [node] }) },
    reply: { phrase: phrase("step-acknowledges", { node }) },
  };
  // If the origin's own read were left out, the diagram would suggest that it still has the element.
  const rank = ({ completion }: SetRead) => (getStepParams(run, completion, element).node === node ? 0 : 1);
  const reads = readsWithout.toSorted((a, b) => rank(a) - rank(b)).slice(0, MAX_READS_WITHOUT);
  if (lastPresent !== null) reads.push(lastPresent);
  return [addition, ...reads.map((read) => describeRead(run, read, element, read === lastPresent))];
}

export function buildMissingValueWitness(
  missing: MissingValue,
  cause: MissingValueCause,
  operations: readonly WitnessOperation[],
): Witness {
  const { flow, value } = missing;
  const { read, omission, messages = [] } = cause;
  const drops: WitnessOperation[] = [];
  if (read !== undefined) {
    const drop = describeRead(flow.run, read, value, false);
    drops.push(cause.faultSteps === undefined ? { ...drop, reply: { ...drop.reply, isGuilty: true } } : drop);
  }
  // The step of a read's reply names its client, so the requests that the cause cites need no steps.
  const cited = (cause.cited ?? []).filter(
    ({ id }) => !missing.lackingNodes.some((node) => isReadAt(missing, node, id)),
  );
  return {
    operations: [...drops, ...operations],
    cause: { ...cause, cited },
    rootCause: cause.rootCause,
    messages: [...messages, ...listRoute(missing, cause.node), ...listContext(missing, cause, operations)],
    describeMessage: (message) =>
      message === omission ? describeOmission(missing, message) : describeCarrier(missing, message),
  };
}

/** Once a lost message explains the failure, the value's way to nodes that have no part in it is beside the point. */
function listContext(
  missing: MissingValue,
  { cited = [], messages = [], rootCause = cited.at(-1), endsInSilence }: MissingValueCause,
  operations: readonly WitnessOperation[],
): readonly SendEvent[] {
  const { run, nodes } = missing.flow;
  if (rootCause === undefined || (run.deliveries.has(rootCause.id) && !endsInSilence))
    return nodes.length <= MAX_NODES_FOR_ALL_ROUTES ? [...missing.arrivals.values()] : [];
  const reply = findMistakableReply(run, rootCause);
  const replies = reply === undefined ? [] : [reply];
  const senders = [...cited, ...messages].filter(({ id }) => run.drops.has(id)).map(({ src }) => src);
  const readers = operations.flatMap(({ operation }) => run.operationEvents.get(operation.index)?.node ?? []);
  const shownNodes =
    nodes.length <= MAX_NODES_FOR_ALL_ROUTES
      ? [...senders, ...replies.map(({ src }) => src), ...readers]
      : [];
  return [...replies, ...shownNodes.flatMap((node) => listRoute(missing, node))];
}

function isReadAt({ readsAt }: MissingValue, node: string, id: number): boolean {
  return readsAt(node).some(({ request }) => request.id === id);
}

function describeRead(run: Run, read: SetRead, element: Datum, isPresent: boolean): WitnessOperation {
  const params = getStepParams(run, read.completion, element);
  const nodes = params.node === null ? [] : [params.node];
  const found = isPresent ? "present" : classifyAbsence(read.values, element);
  const marks = isPresent ? { gives: nodes } : { takes: nodes, isWrong: true };
  const reply = { phrase: phrase("step-reads-value", { ...params, found }), ...marks };
  return { operation: read.completion, request: null, reply };
}

function classifyAbsence(values: readonly Datum[], element: Datum): "missing" | "string" | "nested" {
  if (typeof element !== "number") return "missing";
  if (values.includes(String(element))) return "string";
  const isNested = values.some(
    (value) => typeof value === "object" && listEmbeddedNumbers(value).includes(element),
  );
  return isNested ? "nested" : "missing";
}

/** The node is null in a history without a trace. */
function getStepParams(run: Run, { index, process }: Operation, element: Datum) {
  const { client = `process ${process}`, node = null } = run.operationEvents.get(index) ?? {};
  return { client, node, value: historyValue(element) };
}

/** `n1 tells n0`. A message that is not certain to carry the value is quoted instead. */
function describeCarrier({ flow, spread, lackingNodes }: MissingValue, message: SendEvent) {
  const { run } = flow;
  if (!spread.isCertain || !spread.messages.includes(message)) return undefined;
  const { id, src: from, dest: to } = message;
  const isRepeat = spread.messages.some(
    (earlier) =>
      earlier.src === from &&
      earlier.dest === to &&
      flow.journal.arrivalPosition(earlier) < flow.journal.sendPosition(message),
  );
  const carries = phrase(isRepeat ? "step-carries-value-again" : "step-carries-value", { from, to });
  const tells = appendDeliveryOutcome(run, id, carries);
  if (!run.deliveries.has(id)) return { phrase: tells };
  // Why a node ignored a message may depend on the rest of its body.
  return lackingNodes.includes(to) ? { gives: [to] } : { phrase: tells, gives: [to] };
}

function describeOmission({ flow, value }: MissingValue, message: SendEvent): MessageWording | undefined {
  // The node may have meant to send the value. A JavaScript `Set`, for example, shows as `{}` in a quotation.
  if (!flow.hasCarrierType(message)) return undefined;
  const { id, src: from, dest: to } = message;
  const omits = phrase("step-sends-without", { from, to, type: typeOf(message), value });
  return { phrase: appendDeliveryOutcome(flow.run, id, omits) };
}

/** The messages that brought the value from its origin to a node, the last one first. */
function listRoute({ arrivals }: MissingValue, destination: string): readonly SendEvent[] {
  const route: SendEvent[] = [];
  let message = arrivals.get(destination);
  while (message !== undefined && !route.includes(message)) {
    route.push(message);
    message = arrivals.get(message.src);
  }
  return route;
}
