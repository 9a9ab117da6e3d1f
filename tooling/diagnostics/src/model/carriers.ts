/**
 * Finds the messages that carry the data of an operation, without knowing the nodes' protocol. A message
 * counts as a carrier if every argument of the operation occurs in its body.
 */
import {
  type DeadEnd,
  type DescribedCall,
  type DescribedOutcome,
  exchangeOf,
  type Run,
} from "@gossip-glomers/checkers";
import {
  type Datum,
  involvesClient,
  isRecord,
  isVector,
  type Nanoseconds,
  type SendEvent,
} from "@gossip-glomers/history";
import { Journal } from "../evidence/journal.ts";
import { mentions } from "../evidence/message-body.ts";

type Scalar = string | number;

/** A carrier that the network delivered more than once. */
export interface DuplicatedCarrier {
  readonly call: DescribedCall;
  readonly message: SendEvent;
  readonly firstAt: Nanoseconds;
  readonly secondAt: Nanoseconds;
}

/** A node that passes a request on, or replicates after it has replied, does so within this time. */
const REACTION_NS: Nanoseconds = 1e6;

/** The strings and numbers in a printed value. */
const PRINTED_SCALAR = /"(?:[^"\\]|\\.)*"|-?\b\d+(?:\.\d+)?/g;

export function endTime({ invocation, completion }: DescribedCall): Nanoseconds {
  return (completion ?? invocation).time;
}

/**
 * Lists what a node sent to others about a call: the first carrier to each receiver. A node may also send a
 * value that it derived, such as a sum. So without a carrier, this lists what it sent on getting the request.
 */
export function listMessagesAbout(run: Run, call: DescribedCall): readonly SendEvent[] {
  const carriers = listFirstCarriers(run, call);
  const request = findRequest(run, call);
  if (carriers.length > 0 || request === undefined) return carriers;
  const journal = Journal.of(run);
  const arrival = journal.arrivalPosition(request);
  const nextInput = journal.deliveriesTo(request.dest).find(({ position }) => position > arrival);
  return journal
    .sentBetween(request.dest, arrival, nextInput?.position ?? Number.POSITIVE_INFINITY)
    .filter((message) => !involvesClient(message) && message.at <= journal.timeAt(arrival) + REACTION_NS);
}

/** Whether another carrier of the call reached the receiver of a lost one, so that the loss did no harm. */
export function wasLossRepaired(run: Run, call: DescribedCall, lost: SendEvent, until: Nanoseconds): boolean {
  const journal = Journal.of(run);
  return journal
    .deliveriesTo(lost.dest)
    .some(
      ({ message, position }) =>
        message.id > lost.id &&
        journal.timeAt(position) <= until &&
        !involvesClient(message) &&
        carries(message, call),
    );
}

/**
 * Finds an update that may have been executed twice, because the network duplicated the message that passed
 * it on. The update need not be among the calls that contradict each other: its second execution is in no
 * history. It must have the data of one of them, or a value that the wrong reply should not have had.
 */
export function findDuplicatedUpdate(
  run: Run,
  { blocked, states, linearization, unplaced }: DeadEnd,
  calls: readonly DescribedCall[],
): DuplicatedCarrier | null {
  const allowed = new Set(states.flatMap((state) => state.allowed).flatMap(listPrintedScalars));
  const unexpected = new Set(listPrintedScalars(blocked.outcome).filter((value) => !allowed.has(value)));
  // The wrong call's own arguments, such as its key, do not distinguish one update from another.
  for (const argument of listArguments(blocked)) unexpected.delete(JSON.stringify(argument));
  const hasUnexpectedValue = (call: DescribedCall) =>
    listArguments(call).some((argument) => unexpected.has(JSON.stringify(argument)));

  const from = Math.min(...calls.map(({ invocation }) => invocation.time));
  const involved = new Set(calls.map(fingerprintArguments));
  const findLatest = (updates: readonly DescribedCall[], since: Nanoseconds) =>
    updates
      .flatMap((update) => listDuplicatedCarriers(run, update, blocked))
      .filter(({ secondAt }) => secondAt >= since)
      .sort((a, b) => a.secondAt - b.secondAt)
      .at(-1);

  const updates = [...calls, ...linearization, ...unplaced].filter(({ isReadOnly }) => !isReadOnly);
  const withInvolvedData = updates.filter((update) => involved.has(fingerprintArguments(update)));
  return findLatest(updates.filter(hasUnexpectedValue), from) ?? findLatest(withInvolvedData, from) ?? null;
}

/**
 * A message to all peers is usually replication, which most protocols make idempotent. So a duplicate counts
 * only if the call was passed to a single receiver, or if it went to the node that gave the wrong reply.
 */
function listDuplicatedCarriers(run: Run, call: DescribedCall, wrong: DescribedCall): DuplicatedCarrier[] {
  const carriers = listFirstCarriers(run, call);
  const wrongNode = findRequest(run, wrong)?.dest;
  const duplicated: DuplicatedCarrier[] = [];
  for (const message of carriers) {
    if (carriers.length > 1 && message.dest !== wrongNode) continue;
    const [firstAt, secondAt] = listArrivalTimes(run, message);
    if (firstAt === undefined || secondAt === undefined || secondAt > endTime(wrong)) continue;
    duplicated.push({ call, message, firstAt, secondAt });
  }
  return duplicated;
}

export function listArrivalTimes(run: Run, message: SendEvent): readonly Nanoseconds[] {
  const journal = Journal.of(run);
  return journal
    .deliveriesTo(message.dest)
    .filter((delivery) => delivery.message === message)
    .map(({ position }) => journal.timeAt(position));
}

/** The first carrier that the call's node sent to each receiver, while it handled the call. */
function listFirstCarriers(run: Run, call: DescribedCall): readonly SendEvent[] {
  const request = findRequest(run, call);
  if (request === undefined) return [];
  const journal = Journal.of(run);
  const until = call.completion?.time ?? journal.replyTo(request)?.at ?? Number.POSITIVE_INFINITY;
  const end = journal.positionAt(until + REACTION_NS + 1) - 1;
  const byReceiver = new Map<string, SendEvent>();
  for (const message of journal.sentBetween(request.dest, journal.arrivalPosition(request), end)) {
    if (involvesClient(message) || byReceiver.has(message.dest)) continue;
    if (carries(message, call)) byReceiver.set(message.dest, message);
  }
  return [...byReceiver.values()];
}

/** An operation without arguments can only be recognised by its name. */
export function carries(message: SendEvent, call: DescribedCall): boolean {
  const values = listArguments(call);
  if (values.length === 0) return mentions(message, call.invocation.f);
  return values.every((value) => mentions(message, value));
}

function findRequest(run: Run, { invocation }: DescribedCall): SendEvent | undefined {
  return exchangeOf(run, invocation.index).request;
}

function listArguments({ invocation }: DescribedCall): readonly Scalar[] {
  return listScalars(invocation.value);
}

function fingerprintArguments(call: DescribedCall): string {
  return JSON.stringify(listArguments(call).toSorted());
}

function listScalars(value: Datum | undefined): readonly Scalar[] {
  if (typeof value === "string" || typeof value === "number") return [value];
  if (isRecord(value)) return Object.values(value).flatMap(listScalars);
  return value !== undefined && isVector(value) ? value.flatMap(listScalars) : [];
}

/** A model's results are available only in print. */
function listPrintedScalars(outcome: DescribedOutcome): readonly string[] {
  return outcome.type === "ok" ? (outcome.output?.match(PRINTED_SCALAR) ?? []) : [];
}
