/**
 * What a trace tells of operations on logs: which node did them and when, and who knew of a message by then. A message in a log is a
 * fact as any other (../evidence/knowledge.ts); what logs have beside that is its offset.
 */

import {
  type Identity,
  type LogAnalysis,
  lazily,
  messagesOf,
  type Message as Polled,
  type Run,
} from "@gossip-glomers/checkers";
import { type Operation, printExactJson } from "@gossip-glomers/history";
import { listHandlerPeerCalls } from "../evidence/handler-activity.ts";
import { findHandling, type Handling } from "../evidence/handling.ts";
import { Journal } from "../evidence/journal.ts";
import { mentions } from "../evidence/message-body.ts";
import { ValueFlow } from "../evidence/value-flow.ts";
import type { WrittenValue } from "../evidence/written-values.ts";
import { buildCase } from "../finding/build-case.ts";
import type { FindingCase } from "../finding/build-findings.ts";
import type { Cause } from "../finding/cause.ts";
import { appendDeliveryOutcome, quotedStep } from "../steps/quoted-steps.ts";
import { messageStep, replyStep, requestStep } from "../steps/steps.ts";
import type { Step } from "../story.ts";

import { hasShortBody } from "../wording/body-excerpt.ts";

import type { Claim } from "../wording/claim.ts";
import { type Operand, type Phrase, phrase } from "../wording/phrase.ts";
import { type Exchange, exchangesIn, offsetIn } from "./exchanges.ts";
import { messageParam, shown } from "./shown.ts";

export interface Message {
  readonly key: Identity;
  readonly value: Identity;
}

/** A message at the offset that its sender was told. */
export interface Entry extends Message {
  readonly offset: number;
  readonly send: Operation;
}

export const UNKNOWN: Cause = { claims: [] };
export const advise = (advice: Phrase): Cause => ({ claims: [], advice });

export const named = ({ key, value }: Message): { readonly key: string; readonly value: Operand } => ({
  key: shown(key),
  value: messageParam(value),
});

/** A story has room for so many operations, each with its request and its answer. */
const MOST_OPERATIONS = 6;

/** Fewer answers may begin somewhere else by chance. */
const ENOUGH = 3;

/** More ranges of offsets are not named. */
const MOST_RANGES = 4;

/** The runs of consecutive offsets, each as its first and last. The offsets must ascend. */
function rangesIn(offsets: readonly number[]): readonly (readonly [number, number])[] {
  const starts = offsets.filter((offset, place) => offset !== (offsets[place - 1] ?? Number.NaN) + 1);
  const ends = offsets.filter((offset, place) => offset + 1 !== offsets[place + 1]);
  return starts.map((start, place) => [start, ends[place] ?? start]);
}

export class Logs {
  readonly run: Run;
  readonly analysis: LogAnalysis;
  readonly journal: Journal;
  /** Polls that were answered, by their request's id and the key. */
  readonly #polls = lazily(() => {
    const exchanges = [...exchangesIn(this.run).values()].flat();
    const polls = exchanges.filter(({ type, answer }) => type === "poll" && answer !== undefined);
    return new Map(polls.map((poll) => [`${poll.request.id} ${poll.key}`, poll]));
  });

  /** How many lists polls showed, if all of them begin after the offset that was asked for; 0 if any does not. */
  readonly beginLate: () => number = lazily(() => {
    const begun = [...this.#polls().values()].filter(({ shown }) => shown.length > 0);
    const areLate = begun.every(({ offset, shown: [first] }) => offsetIn(first) === (offset ?? 0) + 1);
    return areLate && begun.length >= ENOUGH ? begun.length : 0;
  });

  constructor(analysis: LogAnalysis) {
    this.analysis = analysis;
    this.run = analysis.run;
    this.journal = Journal.of(this.run);
  }

  get knowledge(): ValueFlow {
    return ValueFlow.of(this.run);
  }

  /** The send of a message, with the offset that its sender was told, or that polls show if he was told none. */
  entryOf({ key, value }: Message): Entry | undefined {
    const { analysis } = this;
    const { sends = [], operation: send } = analysis.writerOf.get(key)?.get(value) ?? {};
    const order = analysis.orders.get(key);
    const offset =
      messagesOf(sends, key)?.find((one) => one.value === value)?.offset ??
      order?.log[order.indexOf.get(value) ?? -1]?.offset;
    return send === undefined || offset === undefined ? undefined : { key, value, offset, send };
  }

  factOf({ key, value }: Message): WrittenValue | undefined {
    return typeof value === "number" ? this.knowledge.writtenValues.find(value, `${key}`) : undefined;
  }

  clientOf({ index, process }: Operation): string {
    return this.run.operationEvents.get(index)?.client ?? `process ${process}`;
  }

  /** What a poll asked for and showed of a key. */
  readonly answerOf = ({ index }: Operation, key: Identity): Exchange | undefined =>
    this.#polls().get(`${this.run.operationEvents.get(index)?.request} ${key}`);

  /**
   * Which node did what a client had asked for, about a key: each may have an owner, who is asked for it. What tells an owner from a
   * backup is that the offset of a message comes from there.
   */
  handling(operation: Operation, it: Message): Handling | null {
    const { run, journal } = this;
    const handling = findHandling(run, operation);
    if (handling === null || handling.forwards.length > 0) return handling;
    const offset = operation.f === "send" ? this.entryOf(it)?.offset : undefined;
    const asked = listHandlerPeerCalls(run, handling).flatMap(({ request: question, reply }) => {
      if (reply === undefined || !mentions(question, `${it.key}`)) return [];
      // A node that tells only how long a log is does not serve the poll.
      const hasList = printExactJson(reply.body).includes("[");
      const isSource =
        offset === undefined ? hasList : mentions(reply, offset) && !mentions(question, offset);
      return isSource
        ? [
            {
              ...handling,
              request: question,
              node: question.dest,
              handlerReplyPosition: journal.sendPosition(reply),
            },
          ]
        : [];
    });
    return asked.every((one) => one.node === asked[0]?.node) ? (asked.at(-1) ?? handling) : handling;
  }

  /**
   * The story of a message.
   *
   * @param operations those that contradict each other; the last one shows it
   */
  tell(
    headline: Claim,
    it: Message,
    operations: readonly Operation[],
    { claims, advice, isInternal: isInside = false }: Cause = UNKNOWN,
    more: Pick<FindingCase, "label" | "at"> = {},
  ): FindingCase {
    const last = operations.at(-1);
    const guilty = isInside ? undefined : claims.flatMap(({ messages = [] }) => messages).at(-1);
    const { messages: _, ...anomaly } = buildCase({
      ...{ headline, claims, advice, at: last?.time ?? 0 },
      label:
        it.value === null
          ? phrase("label-key", { key: shown(it.key) })
          : phrase("label-message", { datum: messageParam(it.value), key: shown(it.key) }),
      steps: [
        ...operations
          .slice(0, MOST_OPERATIONS)
          .flatMap((operation) => this.#stepsOf(operation, it, operation === last)),
        ...claims.flatMap(({ messages = [] }) =>
          messages.flatMap((id) => this.#proof(id, it, id === guilty)),
        ),
      ],
      ...more,
    });
    return { ...anomaly, operations: operations.map(({ index }) => index) };
  }

  #stepsOf(operation: Operation, { key, value }: Message, isLast: boolean): readonly Step[] {
    const marks = isLast ? { isWrong: true } : {};
    if (operation.f !== "poll" || operation.type !== "ok" || key === null)
      return [requestStep(this.run, operation), replyStep(this.run, operation, marks)];
    const polled = this.analysis.logOperationAt.get(operation.index)?.polls ?? [];
    const messages = messagesOf(polled, key) ?? [];
    const node = this.run.operationEvents.get(operation.index)?.node ?? null;
    const from = this.answerOf(operation, key)?.offset;
    const sentence = phrase("step-answers-poll", {
      node,
      client: this.clientOf(operation),
      offset: from ?? null,
      reply: this.#contentOf(messages, { key, value }),
    });
    return [replyStep(this.run, operation, { phrase: sentence, ...marks })];
  }

  /** `offsets 0 to 6 and 8`: what a poll showed, as far as it matters for a message. */
  #contentOf(messages: readonly Polled[], it: Message): Phrase {
    const places = messages.flatMap(({ offset, value }) => (value === it.value ? (offset ?? []) : []));
    if (places.length > 0)
      return phrase("polled-message", { value: messageParam(it.value), offsets: places });
    const offsets = messages.flatMap(({ offset }) => offset ?? []);
    const turn = offsets.findIndex((offset, place) => offset > (offsets[place + 1] ?? offset));
    if (turn >= 0) return phrase("polled-out-of-order", { offsets: offsets.slice(turn, turn + 2) });
    if (offsets.length === 0) return phrase("polled-nothing", { key: shown(it.key) });
    const ranges = rangesIn(offsets);
    if (ranges.length <= MOST_RANGES) return phrase("polled-ranges", { ranges, count: offsets.length });
    const lacking = it.value === null ? undefined : this.entryOf(it)?.offset;
    return phrase("polled-many", { count: offsets.length, lacking: lacking ?? null });
  }

  #proof(id: number, it: Message, isGuilty: boolean): readonly Step[] {
    const { run, knowledge } = this;
    const [message, fact] = [run.messages.get(id), this.factOf(it)];
    if (message === undefined) return [];
    const mark = isGuilty ? { isGuilty } : {};
    if (fact === undefined || hasShortBody(message)) return [{ ...quotedStep(run, message), ...mark }];
    if (!knowledge.carriedBy(message).includes(fact)) return [{ ...quotedStep(run, message), ...mark }];
    const carries = phrase("step-carries-value", { from: message.src, to: message.dest });
    const step = messageStep(run, message, { phrase: appendDeliveryOutcome(run, id, carries) });
    return [{ ...step, ...mark }];
  }
}
