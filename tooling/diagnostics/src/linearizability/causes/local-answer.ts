/**
 * Explains a stale result by a node that answered from its own state, without asking anybody.
 *
 * Such a node can know of an update only if a message has brought it, so the explanation also says what became
 * of that message.
 */
import { formatValue, type Run, typeOf } from "@gossip-glomers/checkers";
import { isClient, type SendEvent } from "@gossip-glomers/history";
import { listRoundTripPeers } from "../../evidence/handler-activity.ts";
import type { Handling } from "../../evidence/handling.ts";
import { isBetweenNodes, Journal, type TracePosition } from "../../evidence/journal.ts";
import { listServiceCalls } from "../../evidence/service-calls.ts";
import type { Cause } from "../../finding/cause.ts";
import type { Claim } from "../../wording/claim.ts";
import { phrase } from "../../wording/phrase.ts";
import { citeRequests, type RegisterCall } from "../operations.ts";
import { carriesUpdate, mayCarryUpdate } from "./update-messages.ts";

/** An operation that missed an update, and how nodes handled both. */
interface MissedUpdate {
  readonly stale: RegisterCall;
  readonly update: RegisterCall;
  readonly reading: Handling;
  readonly writing: Handling;
}

/** @param update an update of which the result of `stale` shows nothing */
export function explainLocalAnswer(run: Run, stale: RegisterCall, update: RegisterCall): Cause | undefined {
  const reading = stale.findHandling();
  const writing = update.findHandling();
  if (reading === null || writing === null || listServiceCalls(run).length > 0) return undefined;

  const { node, handlerReplyPosition } = reading;
  const askedAt = Journal.of(run).arrivalPosition(reading.request);
  if (writing.handlerReplyPosition > askedAt) return undefined;
  if (listRoundTripPeers(run, node, askedAt, handlerReplyPosition).length > 0) return undefined;

  const missed = { stale, update, reading, writing };
  const answeredAlone: Claim = {
    kind: "register-no-round-trip",
    node,
    f: stale.f,
    messages: citeRequests(stale),
  };
  if (node === writing.node) {
    if (stale.f !== "read" || mayHaveBeenReverted(run, missed)) return undefined;
    return { claims: [answeredAlone], advice: phrase("advice-reads-use-same-copy") };
  }

  const fate = traceUpdate(run, missed);
  if (fate === undefined) {
    if (stale.f !== "read") return undefined;
    return { claims: [answeredAlone], advice: phrase("advice-same-node-or-majority") };
  }
  // A quorum protocol tolerates a lost message, so then the mistake lies with the node that answered.
  if (fate.kind === "register-update-lost" && reachedMajority(run, missed)) {
    return {
      claims: [answeredAlone, fate],
      advice: phrase("advice-lagging-node-must-not-answer"),
      isInternal: true,
    };
  }
  return { claims: [answeredAlone, fate], advice: phrase("advice-same-node-or-majority") };
}

/** Whether a message may have brought the old value back to the node that had executed the update itself. */
function mayHaveBeenReverted(run: Run, { stale, reading, writing }: MissedUpdate): boolean {
  const oldValue = { key: stale.key, newValue: stale.expected ?? null };
  return Journal.of(run)
    .deliveriesTo(reading.node)
    .some(
      ({ message, position }) =>
        position > writing.handlerReplyPosition &&
        position < reading.handlerReplyPosition &&
        isBetweenNodes(message) &&
        mayCarryUpdate(message, oldValue),
    );
}

/** The messages between nodes that were sent after the update had arrived, and before a position. */
function listPossibleCarriers(
  run: Run,
  { update, writing }: MissedUpdate,
  until: TracePosition,
): SendEvent[] {
  const journal = Journal.of(run);
  const since = journal.arrivalPosition(writing.request);
  return [...run.messages.values()].filter((message) => {
    const sentAt = journal.sendPosition(message);
    return sentAt > since && sentAt < until && isBetweenNodes(message) && mayCarryUpdate(message, update);
  });
}

/** Says why the update did not reach the stale node in time. Returns undefined if it may have. */
function traceUpdate(run: Run, missed: MissedUpdate): Claim | undefined {
  const { stale, update, reading, writing } = missed;
  const journal = Journal.of(run);
  const to = reading.node;
  const carriers = listPossibleCarriers(run, missed, reading.handlerReplyPosition)
    .filter(({ dest }) => dest === to)
    .sort((a, b) => journal.arrivalPosition(a) - journal.arrivalPosition(b));
  const requests = citeRequests(update, stale);
  if (carriers.length === 0) {
    const params = {
      from: writing.node,
      to,
      key: formatValue(update.key),
      value: formatValue(update.newValue),
    };
    return { kind: "register-update-not-sent", ...params, messages: requests };
  }

  const isLate = (message: SendEvent) =>
    journal.arrivalPosition(message) > journal.arrivalPosition(reading.request);
  let carrier = carriers.find((message) => carriesUpdate(run, message, update));
  // If every possible carrier was late, it does not matter which of them really had the update.
  if (carrier === undefined && carriers.every(isLate))
    carrier = carriers.find(({ src }) => src === writing.node);
  if (carrier === undefined || !isLate(carrier)) return undefined;

  const params = { from: carrier.src, to, type: typeOf(carrier), messages: [...requests, carrier.id] };
  if (run.deliveries.has(carrier.id)) return { kind: "register-update-late", ...params };
  // A message that is neither delivered nor dropped was still in flight when the run ended.
  return run.drops.has(carrier.id) ? { kind: "register-update-lost", ...params } : undefined;
}

/** Whether most nodes may have had the update when it was confirmed. */
function reachedMajority(run: Run, missed: MissedUpdate): boolean {
  const { node, handlerReplyPosition: confirmedAt } = missed.writing;
  const informed = new Set([node]);
  for (const message of listPossibleCarriers(run, missed, confirmedAt)) {
    if (Journal.of(run).arrivalPosition(message) < confirmedAt) informed.add(message.dest);
  }
  const cluster = new Set(
    [...run.messages.values()].map(({ dest }) => dest).filter((dest) => !isClient(dest)),
  );
  return informed.size > cluster.size / 2;
}
