/** Looks for a duplicated message that explains why a history violates its model. */

import type { DeadEnd, DescribedCall } from "@gossip-glomers/checkers";
import {
  exchangeOf,
  involvesClient,
  MessageIndex,
  type Nanoseconds,
  type Run,
  type SendEvent,
} from "@gossip-glomers/trace";
import { listScalars, mayCarry } from "../evidence/carriers.ts";
import { REACTION_NS } from "../evidence/handler-exchanges.ts";
import { mentions } from "../evidence/message-body.ts";
import { getEndTime } from "./call-end.ts";

/** A message that forwarded a call, and that the network delivered more than once. */
export interface DuplicatedCarrier {
  readonly call: DescribedCall;
  readonly message: SendEvent;
  readonly secondAt: Nanoseconds;
}

/**
 * Finds an update that may have run twice because the network duplicated a forwarded request.
 *
 * `calls` contradict each other, but the duplicated update need not be among them, because the history does
 * not record its second execution. So we search other updates too.
 *
 * Prefers an update whose argument appears unexpectedly in the wrong reply. Falls back to an update with the
 * same arguments as one of `calls`.
 */
export function findDuplicatedUpdate(
  run: Run,
  deadEnd: DeadEnd,
  calls: readonly DescribedCall[],
): DuplicatedCarrier | null {
  const { blocked, linearization, unplaced } = deadEnd;
  const updates = [...calls, ...linearization, ...unplaced].filter(({ isReadOnly }) => !isReadOnly);

  const unexpected = findUnexpectedValues(deadEnd);
  const withUnexpectedValue = updates.filter((update) =>
    listArguments(update).some((argument) => unexpected.has(String(argument))),
  );
  const involved = new Set(calls.map(fingerprintArguments));
  const withInvolvedData = updates.filter((update) => involved.has(fingerprintArguments(update)));

  const firstInvocationAt = Math.min(...calls.map(({ invocation }) => invocation.time));
  const findLatest = (suspects: readonly DescribedCall[]) =>
    suspects
      .flatMap((update) => listDuplicatedCarriers(run, update, blocked))
      .filter(({ secondAt }) => secondAt >= firstInvocationAt)
      .sort((a, b) => a.secondAt - b.secondAt)
      .at(-1);
  return findLatest(withUnexpectedValue) ?? findLatest(withInvolvedData) ?? null;
}

/** Returns the values that occur in the wrong reply but in no allowed reply. */
function findUnexpectedValues({ blocked, unexpectedValues }: DeadEnd): ReadonlySet<string> {
  const unexpected = new Set(unexpectedValues);
  // The wrong reply may repeat its request's arguments, such as the key. Ignore those, because they do not
  // identify an update.
  for (const argument of listArguments(blocked)) unexpected.delete(String(argument));
  return unexpected;
}

/**
 * Lists the messages that forwarded `call` and were delivered twice. If the call went to several peers, only
 * duplicates sent to the node with the wrong reply count. Such a call is usually being replicated, and
 * replication is usually idempotent.
 */
function listDuplicatedCarriers(run: Run, call: DescribedCall, wrong: DescribedCall): DuplicatedCarrier[] {
  const carriers = listFirstCarriers(run, call);
  const wrongNode = findRequest(run, wrong)?.dest;
  const duplicated: DuplicatedCarrier[] = [];
  for (const message of carriers) {
    const isReplication = carriers.length > 1;
    if (isReplication && message.dest !== wrongNode) continue;
    const firstAt = run.deliveries.get(message.id);
    const secondAt = run.repeats.get(message.id);
    if (firstAt === undefined || secondAt === undefined) continue;
    if (secondAt <= getEndTime(wrong)) duplicated.push({ call, message, secondAt });
  }
  return duplicated;
}

/**
 * Finds the messages that forwarded `call` while it was being handled. Returns only the first message per
 * receiver.
 */
function listFirstCarriers(run: Run, call: DescribedCall): readonly SendEvent[] {
  const request = findRequest(run, call);
  if (request === undefined) return [];
  const messageIndex = MessageIndex.of(run);
  const handledAt = call.completion?.time ?? messageIndex.replyTo(request)?.at ?? Number.POSITIVE_INFINITY;
  const end = lastPositionAt(messageIndex, handledAt + REACTION_NS);
  const byReceiver = new Map<string, SendEvent>();
  for (const message of messageIndex.sentBetween(request.dest, messageIndex.arrivalPosition(request), end)) {
    if (involvesClient(message) || byReceiver.has(message.dest)) continue;
    if (carries(message, call)) byReceiver.set(message.dest, message);
  }
  return [...byReceiver.values()];
}

/** The position of the last event at or before a time. */
function lastPositionAt(messageIndex: MessageIndex, time: Nanoseconds): number {
  return messageIndex.positionAt(time + 1) - 1;
}

/**
 * Whether the message contains all the call's arguments. If the call has no arguments, looks for the
 * operation's name instead.
 */
function carries(message: SendEvent, call: DescribedCall): boolean {
  const { f, value } = call.invocation;
  return listArguments(call).length === 0 ? mentions(message, f) : mayCarry(message, value);
}

function findRequest(run: Run, { invocation }: DescribedCall): SendEvent | undefined {
  return exchangeOf(run, invocation.index).request;
}

function listArguments({ invocation }: DescribedCall): readonly (string | number)[] {
  return listScalars(invocation.value);
}

function fingerprintArguments(call: DescribedCall): string {
  return JSON.stringify(listArguments(call).toSorted());
}
