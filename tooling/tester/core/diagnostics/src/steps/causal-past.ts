/**
 * Finds the messages that may have led to a wrong reply: its causal past (Lamport, "Time, Clocks, and the Ordering of
 * Events in a Distributed System", 1978). It needs no knowledge of the protocol, and no second run.
 *
 * In a long run, the causal past contains nearly every message. The search therefore follows only the story's
 * values or key, and keeps one message per series (see `nameSeries`). It walks backwards breadth-first, so
 * the most direct causes come first.
 */

import {
  findDisturbance,
  fingerprintFields,
  isBetweenNodes,
  isService,
  MessageIndex,
  type Run,
  type SendEvent,
  senderOf,
  type TracePosition,
  typeOf,
} from "@gossip-glomers/trace";
import { mayCarry } from "../evidence/carriers.ts";
import { listWrittenValues } from "../evidence/operation-values.ts";
import { printKey } from "../evidence/service-calls.ts";
import { ValueFlow } from "../evidence/value-flow.ts";
import type { Step } from "../finding/story.ts";
import type { FailureTopic } from "../finding/topic.ts";
import { excerptBody } from "../wording/body-excerpt.ts";
import { classifyOutcome } from "./annotate.ts";
import { findStepMessage, listStepMessages } from "./arrange.ts";

/**
 * Limits the search time. An HTML report may explain 100 failures, and a node may have received 100,000
 * messages.
 */
const MAX_SEARCHED_INPUTS = 500;

/** A point in one node's execution. */
interface Moment {
  readonly node: string;
  readonly position: TracePosition;
}

/** A client write that the story shows. `position` is when the request reached the node. */
interface Write extends Moment {
  readonly values: ReturnType<typeof listWrittenValues>;
}

/**
 * Yields the messages that may have led to the wrong reply, or to the node-to-node messages in `steps`.
 * Includes lost messages, because the loss may be the bug. If the reply is missing, the walk starts from the
 * request.
 */
export function* walkCausalPast(
  run: Run,
  steps: readonly Step[],
  { key, waiting }: FailureTopic,
): Generator<SendEvent> {
  const messageIndex = MessageIndex.of(run);
  const toMoment = (message: SendEvent): Moment => ({
    node: senderOf(message),
    position: messageIndex.sendPosition(message),
  });
  const cited = listStepMessages(run, steps).filter(isBetweenNodes);
  const queue = cited.map(toMoment);
  const wrong = steps.find(({ isWrong }) => isWrong);
  if (wrong?.node !== undefined) {
    const reply = findStepMessage(run, wrong);
    const isSentByWrongNode = reply !== undefined && senderOf(reply) === wrong.node;
    const position = isSentByWrongNode
      ? messageIndex.sendPosition(reply)
      : messageIndex.positionAt(waiting?.at ?? wrong.at);
    queue.unshift({ node: wrong.node, position });
  }

  const writes = listWrites(run, steps);
  const startCount = queue.length;
  const seenSeries = new Set(cited.map((message) => nameSeries(run, message)));
  const seenContents = new Set<string>();
  // The loop also visits the moments that it appends.
  for (const [index, moment] of queue.entries()) {
    const isStart = index < startCount;
    const recent = listInputs(run, moment, writes, key);
    // If the node received nothing since the writes, fall back to its earlier inputs.
    const inputs = isStart && recent.length === 0 ? listInputs(run, moment, [], key) : recent;
    for (const message of inputs) {
      const series = nameSeries(run, message);
      const content = `${typeOf(message)} ${fingerprintFields(message)}`;
      // Skip messages with content that we have already seen, because they only show that gossip has
      // converged. Keep them at the search's starting points, though. Identical messages can both matter
      // there, such as votes from two nodes.
      if (seenSeries.has(series) || (!isStart && seenContents.has(content))) continue;
      seenSeries.add(series);
      seenContents.add(content);
      queue.push(toMoment(message));
      yield message;
    }
  }
}

function listWrites(run: Run, steps: readonly Step[]): readonly Write[] {
  const writes: Write[] = [];
  for (const { role, operation } of steps) {
    const event = operation === undefined ? undefined : run.operationEvents.get(operation);
    if (role !== "request" || event?.node === undefined || event.request === undefined) continue;
    const values = listWrittenValues(event.op);
    const position = MessageIndex.of(run).arrivalPosition({ id: event.request });
    if (values.length > 0) writes.push({ node: event.node, position, values });
  }
  return writes;
}

/**
 * Lists the messages that may have influenced the node, starting with delayed or duplicated ones. For each
 * write, picks the first message that may have carried the write to the node. If no write has such a message,
 * picks the node's latest inputs.
 */
function listInputs(run: Run, moment: Moment, writes: readonly Write[], key?: string): readonly SendEvent[] {
  const carriers = writes.flatMap((write) => findCarrier(run, write, moment, key) ?? []);
  const since = writes.length === 0 ? 0 : Math.min(...writes.map(({ position }) => position));
  const received = MessageIndex.of(run)
    .deliveriesBetween(moment.node, since, moment.position)
    .slice(-MAX_SEARCHED_INPUTS)
    .map(({ message }) => message)
    .filter(isBetweenNodes);
  const series = Map.groupBy(received.reverse(), (message) => nameSeries(run, message));
  const concernsKey = (message: SendEvent): boolean => key === undefined || mayCarry(message, key);
  const latest = [...series.values()].flatMap((messages) => messages.find(concernsKey) ?? []);
  const disturbed = latest.filter((message) => findDisturbance(run, message) !== undefined);
  return [...disturbed, ...(carriers.length > 0 ? carriers : latest.filter(hasFields))];
}

/**
 * Finds the first message that may have carried a write to the node. If `key` is undefined, any message with
 * a payload qualifies, because the write may be hidden in a sum or a digest.
 */
function findCarrier(run: Run, write: Write, moment: Moment, key?: string): SendEvent | undefined {
  if (write.node === moment.node) return undefined;
  const mayCarryWrite = (message: SendEvent): boolean =>
    key === undefined ||
    write.values.some(([value, writtenKey]) => mayCarry(message, [value, writtenKey ?? null]));
  const candidates = MessageIndex.of(run)
    .sentBetween(write.node, write.position, moment.position)
    .filter(({ dest }) => dest === moment.node)
    .slice(0, MAX_SEARCHED_INPUTS);
  // Prefer a message that has the value under the right key. `mayCarry` alone has false positives: it would
  // match a write of 1 to key 11 against {"6":1,"9":11}.
  const hasValueUnderKey = (message: SendEvent): boolean =>
    ValueFlow.of(run)
      .possiblyIn(message)
      .some(
        (found) =>
          found.key === key &&
          write.values.some(([value, writtenKey]) => value === found.value && writtenKey === key),
      );
  const keyed = key === undefined ? undefined : candidates.find(hasValueUnderKey);
  return keyed ?? candidates.find((message) => hasFields(message) && mayCarryWrite(message));
}

export function hasFields(message: SendEvent): boolean {
  return excerptBody(message).fields.length > 0;
}

/**
 * Returns the id of a message's *series*. Messages belong to one series if they have the same link, type and
 * outcome. Service messages must also have the same key.
 */
export function nameSeries(run: Run, message: SendEvent): string {
  const { dest } = message;
  const src = senderOf(message);
  const call = isService(src) ? (MessageIndex.of(run).requestOf(message) ?? message) : message;
  const key = isService(call.dest) ? printKey(call) : "";
  const fate = `${findDisturbance(run, message)?.kind} ${classifyOutcome(run, message)}`;
  return `${src} ${dest} ${typeOf(message)} ${key} ${fate}`;
}
