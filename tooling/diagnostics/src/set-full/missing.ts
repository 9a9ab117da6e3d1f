/** The story of a value that some nodes lack in the end: what clients did, and why it came no further (causes.ts). */

import {
  abbreviate,
  type ElementTimeline,
  exchangeOf,
  type Run,
  type SetRead,
} from "@gossip-glomers/checkers";
import type { Operation, SendEvent } from "@gossip-glomers/history";
import { type Answer, answerWith } from "../causes/box.ts";
import type { Absence } from "../causes/claims.ts";
import type { Missing } from "../causes/missing.ts";
import { missingValueSteps } from "../causes/missing-value-steps.ts";
import { listServiceCalls } from "../evidence/service-calls.ts";
import { ValueFlow } from "../evidence/value-flow.ts";
import { buildCase } from "../finding/build-case.ts";
import type { FindingCase } from "../finding/build-findings.ts";
import { sortSteps } from "../steps/arrange.ts";
import { replyStep, requestStep } from "../steps/steps.ts";
import type { Step } from "../story.ts";
import type { Claim } from "../wording/claim.ts";
import { historyValue, phrase } from "../wording/phrase.ts";
import { whyLacking } from "./causes.ts";
import { hasElement, type NodeReads } from "./node-reads.ts";

/** A sentence has room for a value of so many characters. */
export const LONGEST_VALUE = 20;

/** Tells why any of the elements is missing. The trace is looked through once for all, and not before the first is told. */
export function storyteller(
  run: Run,
  reads: NodeReads,
  timelines: readonly ElementTimeline[],
): (timeline: ElementTimeline) => FindingCase {
  const knowledge = ValueFlow.of(run);
  const all = timelines.flatMap(({ element }) => knowledge.writtenValues.find(element) ?? []);
  const spreadOf = knowledge.traceSpreads(all);
  const answers = new Map(reads.nodes.map((node) => [node, answersOf(knowledge, reads, node)]));
  return (timeline) => {
    const { element, add } = timeline;
    const last = reads.lacking(timeline);
    // Of two reads of a node at a time, the one that lacks it may have ended first.
    const wrong = last.length > 0 ? last : [timeline.lastAbsent ?? []].flat();
    const fact = knowledge.writtenValues.find(element);
    const carrier = run.operationEvents.get(add.invocation.index);
    const lacking = wrong.flatMap(({ completion }) => run.operationEvents.get(completion.index)?.node ?? []);
    if (carrier?.node === undefined || lacking.length === 0 || fact === undefined)
      return withoutTrace(run, timeline, wrong);
    const origin = carrier.node;
    const until = Math.max(...lacking.map((node) => answers.get(node)?.at(-1)?.asked ?? 0));
    const missing: Missing = {
      ...{ flow: knowledge, fact, origin, lacking, answers, all, spreadOf },
      request: run.messages.get(carrier.request ?? -1),
      shownAt: (node) => reads.of(node).findLast((read) => hasElement(read, element))?.completion.time,
      answerWithout: (node, since) =>
        reads
          .of(node)
          .find(
            (read) => read.invocation.time >= knowledge.journal.timeAt(since) && !hasElement(read, element),
          )?.completion,
      arrivals: arrivalsOf(knowledge, spreadOf(fact).messages, origin, until),
    };
    const explanation = whyLacking(missing, reads);
    const told = buildCase({
      ...explanation,
      headline: explanation.headline ?? headlineOf(missing, timeline, reads),
      steps: [...operationSteps(run, timeline, wrong), ...missingValueSteps(missing, explanation)],
      label: phrase("label-given-to", {
        datum: historyValue(element),
        node: origin,
        at: add.invocation.time,
      }),
      at: (timeline.known ?? add.invocation).time,
    });
    const steps = sortSteps(told.steps);
    return {
      ...told,
      steps: areAllTold(missing, steps) ? steps : steps.map(({ gives: _, ...step }) => step),
    };
  };
}

/** Whether the steps show each message that told a node of the value. Otherwise nobody sees from them who was told. */
function areAllTold(missing: Missing, steps: readonly Step[]): boolean {
  const { flow: knowledge, fact, origin, arrivals, spreadOf } = missing;
  const shown = new Set(steps.map(({ message }) => message));
  const others = knowledge.nodes.filter((node) => node !== origin && !arrivals.has(node));
  return (
    // A service may have told any node.
    listServiceCalls(knowledge.run).length === 0 &&
    spreadOf(fact).isCompleteFor(others) &&
    [...arrivals.values()].every(({ id }) => shown.has(id))
  );
}

function answersOf(knowledge: ValueFlow, reads: NodeReads, node: string): readonly Answer[] {
  const { run, writtenValues: facts, journal } = knowledge;
  return reads.of(node).flatMap(({ completion, values }): readonly Answer[] => {
    const { request: asked, reply: answered } = exchangeOf(run, completion.index);
    if (asked === undefined) return [];
    const at = answered === undefined ? journal.positionAt(completion.time) : journal.sendPosition(answered);
    return [
      answerWith(
        () => values.flatMap((value) => facts.find(value) ?? []),
        journal.arrivalPosition(asked),
        at,
      ),
    ];
  });
}

/** The message that first brought the value to each node. */
function arrivalsOf({ journal }: ValueFlow, messages: readonly SendEvent[], origin: string, until: number) {
  const arrived = messages.filter(
    (message) => message.dest !== origin && journal.arrivalPosition(message) < until,
  );
  const arrivals = new Map<string, SendEvent>();
  for (const message of arrived.toSorted(
    (one, other) => journal.arrivalPosition(one) - journal.arrivalPosition(other),
  ))
    if (!arrivals.has(message.dest)) arrivals.set(message.dest, message);
  return arrivals;
}

function headlineOf(
  { flow: knowledge, fact, origin, lacking, shownAt, spreadOf }: Missing,
  { add }: ElementTimeline,
  reads: NodeReads,
): Claim {
  const shown = lacking.filter((node) => shownAt(node) !== undefined).length;
  const spread = spreadOf(fact);
  const isUnheard =
    // A service may have told them.
    listServiceCalls(knowledge.run).length === 0 &&
    !lacking.includes(origin) &&
    spread.isCompleteFor(lacking) &&
    !spread.messages.some(({ id, dest }) => lacking.includes(dest) && knowledge.run.deliveries.has(id));
  const never: Absence = isUnheard ? "never-received" : "never-read";
  const absence: Absence = shown === lacking.length ? "forgotten" : shown > 0 ? "partly-forgotten" : never;
  return {
    kind: "value-missing",
    nodes: lacking,
    nodeCount: reads.nodes.length,
    value: String(fact.value),
    absence,
    isAcknowledged: add.completion?.type === "ok",
  };
}

/** A history by itself does not tell which node a client spoke to, and of what is no number nobody knows who told it. */
function withoutTrace(run: Run, timeline: ElementTimeline, wrong: readonly SetRead[]): FindingCase {
  const { element, add, known } = timeline;
  const [value, given] = [abbreviate(element, LONGEST_VALUE), add.invocation.time];
  const until = Math.max(...wrong.map(({ completion }) => completion.time));
  const isAcknowledged = add.completion?.type === "ok";
  return buildCase({
    headline: { kind: "missing-in-a-history", value, isAcknowledged },
    claims: [{ kind: "read-too-late", value, given, until }],
    label: phrase("label-given", { datum: historyValue(element), at: given }),
    at: (known ?? add.invocation).time,
    steps: operationSteps(run, timeline, wrong),
  });
}

/** What clients did: gave the value, and read it and did not, the most telling first. */
function operationSteps(
  run: Run,
  { element, add, lastPresent }: ElementTimeline,
  wrong: readonly SetRead[],
): readonly Step[] {
  const { invocation, completion } = add;
  const value = abbreviate(element, LONGEST_VALUE);
  const node = run.operationEvents.get(invocation.index)?.node;
  const client = ({ index, process }: Operation) =>
    run.operationEvents.get(index)?.client ?? `process ${process}`;
  const read = (one: SetRead, isWrong: boolean): Step => {
    const reader = run.operationEvents.get(one.completion.index)?.node;
    const readers = reader === undefined ? [] : [reader];
    const absence = one.values.includes(value) ? "string" : "missing";
    return replyStep(run, one.completion, {
      phrase: phrase("step-reads-value", {
        client: client(one.completion),
        node: reader ?? null,
        value: historyValue(element),
        found: isWrong ? absence : "present",
      }),
      ...(isWrong ? { isWrong, takes: readers } : { gives: readers }),
    });
  };
  // That the node which was given the value has lost it says most, and else it would seem to have it still.
  const isOfOrigin = ({ completion: { index } }: SetRead) =>
    Number(run.operationEvents.get(index)?.node === node);
  const telling = wrong.toSorted((one, other) => isOfOrigin(other) - isOfOrigin(one));
  return [
    requestStep(run, invocation, {
      phrase: phrase("step-gives-value", {
        client: client(invocation),
        node: node ?? null,
        value: historyValue(element),
      }),
      ...(node === undefined ? {} : { gives: [node] }),
    }),
    ...telling.slice(0, 1).map((one) => read(one, true)),
    ...(completion?.type === "ok"
      ? [replyStep(run, completion, { phrase: phrase("step-acknowledges", { node: node ?? null }) })]
      : []),
    ...(lastPresent === null ? [] : [read(lastPresent, false)]),
    ...telling.slice(1, 2).map((one) => read(one, true)),
  ];
}
