/**
 * A node as others see it: a box into which facts go, and out of which facts should come.
 *
 * What happens inside shows in no message. But a mistake is a small model of a faulty node, such as "keeps all but 0", and can be
 * played through all that reached the node. If just that comes out which did come out, then that is a fact about the run, and it
 * names the mistake. Clients see what a node shows when it is read; another node sees what it is told.
 */

import { lazily } from "@gossip-glomers/checkers";
import { isClient, type Nanoseconds, type SendEvent } from "@gossip-glomers/history";
import type { TracePosition } from "../evidence/journal.ts";
import { indexFirstByValue, type ValueFlow } from "../evidence/value-flow.ts";
import type { WrittenValue } from "../evidence/written-values.ts";
import { allFaultSteps } from "../steps/fault-steps.ts";

/** Something that reached the node, or left it. */
export interface BoxEvent {
  /** `told` is a message of those by which the other side gets to know facts; `out` is any other that left the node. */
  readonly kind: "in" | "out" | "told" | "killed";
  readonly at: TracePosition;
  /** Undefined when the node was killed. */
  readonly message?: SendEvent;
  /** Whether it came from a client, or went to one. */
  readonly isOwn: boolean;
  /** What came in by it. If the box should tell another node, only what is new, since that is what nodes pass on. */
  readonly values: readonly WrittenValue[];
  /** Whether such messages tell facts, even if this one has none. */
  readonly doesTell: boolean;
}

export interface Box {
  readonly node: string;
  /** The node that should have been told; null if clients should have been shown. */
  readonly to: string | null;
  /** Whether it is known what brought each fact that came out. Of the others nobody knows when they came. */
  readonly isUnderstood: boolean;
  /** In the order in which they happened. */
  readonly events: readonly BoxEvent[];
  /** What brought each fact first, of those that should have come out. */
  readonly entered: ReadonlyMap<WrittenValue, BoxEvent>;
  /** Those that did come out. */
  readonly out: ReadonlySet<WrittenValue>;
  /** Whether a node that works like a model, which begins anew each time, would have let out what this one did. */
  fits(model: () => Model): boolean;
}

/** What a node makes of an event: it returns the facts that it adds to those that it has, and may take others from them. */
export type Model = (event: BoxEvent, have: Set<WrittenValue>) => readonly WrittenValue[];

/** Plays a model through all that happened at a node, and returns what comes out in the end. */
export function play({ events, to }: Pick<Box, "events" | "to">, model: Model): ReadonlySet<WrittenValue> {
  const [have, told] = [new Set<WrittenValue>(), new Set<WrittenValue>()];
  for (const event of events) {
    for (const fact of model(event, have)) have.add(fact);
    if (to === null || event.kind !== "told") continue;
    // What was told once waits no longer.
    for (const fact of have) told.add(fact);
    have.clear();
  }
  return to === null ? have : told;
}

/** The event by which a model loses a fact that had come in: that which brought it, if it was not kept at all. */
export function lossOf({ events, to }: Box, model: Model, fact: WrittenValue): BoxEvent | undefined {
  const have = new Set<WrittenValue>();
  let loss: BoxEvent | undefined;
  for (const event of events) {
    const had = have.has(fact);
    // The model would tell it here: the node took things up in another order, and later events are not to blame.
    if (had && to !== null && event.kind === "told" && loss === undefined) return undefined;
    for (const one of model(event, have)) have.add(one);
    if (!have.has(fact) && (had || (loss === undefined && event.values.includes(fact)))) loss = event;
  }
  return loss;
}

/** What a node showed a client. */
export interface Answer {
  readonly facts: ReadonlySet<WrittenValue>;
  /** When the request reached it, and when the answer went out. */
  readonly asked: TracePosition;
  readonly at: TracePosition;
}

/** There may be thousands of answers with thousands of facts each, and few are looked at. */
export function answerWith(
  factsOf: () => Iterable<WrittenValue>,
  asked: TracePosition,
  at: TracePosition,
): Answer {
  const facts = lazily(() => new Set(factsOf()));
  return {
    ...{ asked, at },
    get facts() {
      return facts();
    },
  };
}

/** What a node has made of all that reached it, as its clients see it in its last answer. */
export function shownBox(knowledge: ValueFlow, node: string, answers: readonly Answer[]): Box {
  const { facts, at } = answers.at(-1) ?? { facts: new Set<WrittenValue>(), at: 0 };
  const times = new Set(answers.map((answer) => answer.at));
  const isAnswer = (message: SendEvent) => times.has(knowledge.journal.sendPosition(message));
  const understood = eventsOf(knowledge, node, at - 1, isAnswer);
  const known = indexFirstByValue(understood);
  // No message is known to have brought them.
  const others = [...facts].filter((fact) => !known.has(fact));
  const unseen = { kind: "in", isOwn: false, doesTell: true, at } as const;
  const events = [...understood, ...others.map((fact): BoxEvent => ({ ...unseen, values: [fact] }))];
  // Of what no message brought nobody knows when it came.
  const before = others.length > 0 ? [] : answers.slice(0, -1);
  const compared = before.toSorted((one, other) => one.asked - other.asked);
  return {
    node,
    to: null,
    isUnderstood: others.length === 0,
    events,
    entered: indexFirstByValue(events),
    out: facts,
    // The last answer may be the same by chance, so all before it must be, too.
    fits: (model) => {
      const [make, have] = [model(), new Set<WrittenValue>()];
      const isSame = (shown: ReadonlySet<WrittenValue>) =>
        have.size === shown.size && [...have].every((fact) => shown.has(fact));
      const open = new Set<Answer>();
      let next = 0;
      for (const event of events) {
        for (let one = compared[next]; one !== undefined && one.asked <= event.at; one = compared[++next])
          open.add(one);
        // What arrives just before an answer goes out may be too late for it.
        for (const answer of open)
          if (isSame(answer.facts)) open.delete(answer);
          else if (answer.at <= event.at) return false;
        for (const fact of make(event, have)) have.add(fact);
      }
      return isSame(facts);
    },
  };
}

export interface ToldBox extends Box {
  /**
   * The same without what came from where nothing is ever passed on. Where all nodes tell each other, each needs to tell only what
   * its own clients gave it; what it leaves out of that has another reason.
   */
  readonly heeded: Box;
}

/** What a node has passed on to another one. */
export function toldBox(knowledge: ValueFlow, node: string, to: string): ToldBox {
  const doesTell = (message: SendEvent) => message.dest === to && knowledge.hasCarrierType(message);
  const eventsWith = (delay: Nanoseconds, isInOrder = true): readonly BoxEvent[] => {
    const known = new Set<WrittenValue>();
    return eventsOf(knowledge, node, Number.POSITIVE_INFINITY, doesTell, delay, isInOrder).map((event) => {
      const news = event.values.filter((fact) => known.size < known.add(fact).size);
      return { ...event, values: news };
    });
  };
  const events = eventsWith(0);
  // Most rules are out before the others are needed.
  const orders = [
    () => events,
    ...[DELAY, STALL].flatMap((delay) =>
      [true, false].map((isInOrder) => lazily(() => eventsWith(delay, isInOrder))),
    ),
  ];
  const tellings = knowledge.transmissionsFrom(node).filter(({ message }) => message.dest === to);
  const out = new Set(tellings.flatMap(({ values: facts }) => facts));
  // Nobody has to be told what he said himself, and what came after the last message had no chance.
  const last = tellings.at(-1)?.position ?? 0;
  const known = [...indexFirstByValue(events)].filter(([, { at }]) => at < last);
  const entered = known.filter(([, { message }]) => message?.src !== to);
  const sourceOf = ({ isOwn, message }: BoxEvent): string => (isOwn ? "clients" : (message?.src ?? ""));
  const sources = new Set(known.flatMap(([fact, event]) => (out.has(fact) ? sourceOf(event) : [])));
  const isHeeded = (event: BoxEvent): boolean => sources.has(sourceOf(event));
  const boxOf = (some: typeof entered, isMeant: (event: BoxEvent) => boolean): Box => {
    const own = orders.map((order) =>
      lazily(() => order().map((event) => (isMeant(event) ? event : { ...event, values: [] }))),
    );
    const first = own[0]?.() ?? [];
    const toldBack = [...indexFirstByValue(first).keys()].filter((fact) => out.has(fact));
    return {
      ...{ node, to, isUnderstood: true, events: first, entered: new Map(some), out },
      fits: (model) => {
        // What the other node had said itself need not be told to it, but a rule must allow for it if it is.
        let left = [...some.map(([fact]) => fact), ...toldBack];
        const few = left.length / 10;
        for (const all of own) {
          const like = play({ events: all(), to }, model());
          left = left.filter((fact) => like.has(fact) !== out.has(fact));
          // Few facts come at the same time as a message goes out.
          if (left.length === 0 || left.length > few) break;
        }
        return left.length === 0;
      },
    };
  };
  return {
    ...boxOf(entered, () => true),
    heeded: boxOf(
      entered.filter(([, event]) => isHeeded(event)),
      isHeeded,
    ),
  };
}

/**
 * So long it may take until a node does what a message asks for. If something else left the node meanwhile, nobody knows which was first;
 * nor if it took up another message, as a program that waits for answers goes on when it has read all that came.
 */
const DELAY: Nanoseconds = 5e6;
/** On a busy machine. */
const STALL: Nanoseconds = 1e8;

function eventsOf(
  knowledge: ValueFlow,
  node: string,
  until: TracePosition,
  doesTell: (message: SendEvent) => boolean,
  delay: Nanoseconds = 0,
  isInOrder = true,
): readonly BoxEvent[] {
  const { run, journal } = knowledge;
  let last: TracePosition = 0;
  const came = knowledge.receiptsAt(node).map((hearing): BoxEvent => {
    const { message, values: facts } = hearing;
    last = Math.max(isInOrder ? last : 0, knowledge.processedPosition(hearing, delay));
    return {
      kind: "in",
      at: last,
      message,
      isOwn: isClient(message.src),
      values: facts,
      doesTell: facts.length > 0 || knowledge.hasCarrierType(message),
    };
  });
  const went = journal.sentBy(node).map(
    (message): BoxEvent => ({
      kind: doesTell(message) ? "told" : "out",
      at: journal.sendPosition(message),
      message,
      isOwn: isClient(message.dest),
      values: [],
      doesTell: false,
    }),
  );
  const kills = allFaultSteps(run).flatMap((step): readonly BoxEvent[] =>
    step.role === "killed" && step.node === node
      ? [{ kind: "killed", at: journal.positionAt(step.at), isOwn: false, values: [], doesTell: false }]
      : [],
  );
  return [...came, ...went, ...kills].filter(({ at }) => at <= until).sort((one, other) => one.at - other.at);
}
