/**
 * Who knew which facts, since when and from whom, and who told whom. Read meaning.ts first for how messages are understood.
 *
 * What follows from it must be certain. So a message either tells a fact, or has its value in it and nobody knows what that means, or
 * has nothing to do with it; and that nobody told a fact is said only where no message is left that might have.
 */

import { getOrAdd, lazily, perRun, type Run, typeOf } from "@gossip-glomers/checkers";
import { isClient, type Nanoseconds, type SendEvent } from "@gossip-glomers/history";
import { type FieldRole, inferFieldRoles } from "./field-roles.ts";
import { type Delivery, isBetweenNodes, Journal, type TracePosition } from "./journal.ts";
import { Occurrences } from "./occurrences.ts";
import { type WrittenValue, WrittenValues } from "./written-values.ts";

/** A message that reached a node, and the facts that it told. */
export interface Receipt extends Delivery {
  readonly values: readonly WrittenValue[];
}

/** A message by which a node told another one facts, or could have. */
export interface Transmission {
  readonly message: SendEvent;
  readonly position: TracePosition;
  readonly values: readonly WrittenValue[];
  /** Those that it had not sent the other node before. */
  readonly newValues: readonly WrittenValue[];
}

/** The messages that told a fact. */
export interface Spread {
  readonly value: WrittenValue;
  /** In the order of sending; where nobody can know, those that may have: its value is in them. */
  readonly messages: readonly SendEvent[];
  /** Whether these surely told it. */
  readonly isCertain: boolean;
  /** Whether it is known that no other message told it to one of these nodes. */
  isCompleteFor(nodes: Iterable<string>): boolean;
}

/** Who answers later waits for others. */
const SOON: Nanoseconds = 2e8;

export class ValueFlow {
  static readonly of: (run: Run) => ValueFlow = perRun((run) => new ValueFlow(run));

  readonly run: Run;
  readonly journal: Journal;
  readonly writtenValues: WrittenValues;
  /** Every node that a client has spoken to. */
  readonly nodes: readonly string[];
  /** Lazy: nodes that talk only to services never need them. */
  readonly #sightings = lazily(() => new Occurrences(this.run));
  readonly #meaning = lazily(() => inferFieldRoles(this.#sightings()));
  readonly #told = new Map<number, readonly WrittenValue[]>();
  readonly #heard = new Map<string, readonly Receipt[]>();
  readonly #first = new Map<string, ReadonlyMap<WrittenValue, Receipt>>();
  readonly #toldBy = new Map<string, readonly Transmission[]>();
  readonly #telling = new Set<string>();

  private constructor(run: Run) {
    this.run = run;
    this.journal = Journal.of(run);
    this.writtenValues = WrittenValues.of(run);
    this.nodes = [...new Set([...run.operationEvents.values()].flatMap(({ node }) => node ?? []))];
  }

  /** Whether it is known which messages tell facts, and no fact came in another way. Only then is it certain who told whom nothing. */
  get isProtocolUnderstood(): boolean {
    return this.#meaning().isComplete && this.#meaning().hasCarriers;
  }

  /** The facts that a client gives, or that one node tells another, in the order in which they stand in the message. */
  carriedBy(message: SendEvent): readonly WrittenValue[] {
    return getOrAdd(this.#told, message.id, () =>
      isClient(message.src) ? this.writtenValues.inRequest(message.id) : this.#factsIn(message, ["told"]),
    );
  }

  /** The same with those that a message only repeats, as an acknowledgement does. */
  mentionedIn(message: SendEvent): readonly WrittenValue[] {
    return isClient(message.src) ? this.carriedBy(message) : this.#factsIn(message, ["told", "named"]);
  }

  #factsIn(message: SendEvent, roles: readonly FieldRole[]): readonly WrittenValue[] {
    if (!isBetweenNodes(message)) return [];
    const found = new Set<WrittenValue>();
    this.#sightings().paths.visitNumbers(message, (number, place, key) => {
      const fact = roles.includes(this.#meaning().roleOf(place))
        ? this.writtenValues.find(number, key)
        : undefined;
      if (fact !== undefined) found.add(fact);
    });
    return [...found];
  }

  /** Whether messages of this type tell facts, even if this one has none: `{"type":"gossip","values":[]}`. */
  hasCarrierType(message: SendEvent): boolean {
    if (this.#telling.size === 0) {
      this.#telling.add("");
      for (const one of this.run.messages.values())
        if (isBetweenNodes(one) && !this.#telling.has(typeOf(one)) && this.carriedBy(one).length > 0)
          this.#telling.add(typeOf(one));
    }
    return isBetweenNodes(message) && this.#telling.has(typeOf(message));
  }

  /** All that reached a node, in the order in which it did. */
  receiptsAt(node: string): readonly Receipt[] {
    return getOrAdd(this.#heard, node, () =>
      this.journal
        .deliveriesTo(node)
        .map((arrival) => ({ ...arrival, values: this.carriedBy(arrival.message) })),
    );
  }

  /**
   * When a node has dealt with a message: by the time that it answers, or passes on what the message told. What it sends before that need
   * not have it.
   * @param delay of messages that get no answer
   */
  processedPosition(
    { message, position: at, values: facts }: Receipt,
    delay: Nanoseconds = 0,
  ): TracePosition {
    const { journal } = this;
    const [reply, time] = [journal.replyTo(message), journal.timeAt(at)];
    if (reply === undefined || reply.at - time > SOON)
      return delay === 0 ? at : journal.positionAt(time + delay);
    const until = journal.sendPosition(reply);
    const sent = journal.sentBetween(message.dest, at, until);
    const told = sent.find((one) => this.carriedBy(one).some((fact) => facts.includes(fact)));
    return told === undefined ? until : journal.sendPosition(told);
  }

  /** What told a node each fact first. */
  firstReceiptsAt(node: string): ReadonlyMap<WrittenValue, Receipt> {
    return getOrAdd(this.#first, node, () => indexFirstByValue(this.receiptsAt(node)));
  }

  /** What a node told others, in the order of sending, lost or not. */
  transmissionsFrom(node: string): readonly Transmission[] {
    return getOrAdd(this.#toldBy, node, () => {
      const known = new Map<string, Set<WrittenValue>>();
      return this.journal
        .sentBy(node)
        .filter((message) => this.hasCarrierType(message))
        .map((message) => {
          const [facts, sent] = [
            this.carriedBy(message),
            getOrAdd(known, message.dest, () => new Set<WrittenValue>()),
          ];
          const news = facts.filter((fact) => !sent.has(fact));
          for (const fact of news) sent.add(fact);
          return { message, position: this.journal.sendPosition(message), values: facts, newValues: news };
        });
    });
  }

  /** Follows some facts. The trace is looked through once for all of them. */
  traceSpreads(facts: Iterable<WrittenValue>): (fact: WrittenValue) => Spread {
    const seen = new Map(
      [...facts].map((fact): [WrittenValue, Map<SendEvent, boolean>] => [fact, new Map()]),
    );
    for (const message of this.run.messages.values())
      if (this.#sightings().isBetweenNodes(message))
        this.#sightings().paths.visitNumbers(message, (number, place, key) => {
          const fact = this.writtenValues.find(number, key);
          const messages = fact && seen.get(fact);
          const role = messages === undefined ? "none" : this.#meaning().roleOf(place);
          if (messages === undefined || role === "none") return;
          messages.set(message, role === "told" || messages.get(message) === true);
        });
    return (fact) => this.#spread(fact, [...(seen.get(fact) ?? [])]);
  }

  /** @param seen the messages that have the value, and whether they surely told it */
  #spread(fact: WrittenValue, seen: readonly (readonly [SendEvent, boolean])[]): Spread {
    const { isComplete, hasHiddenCarriers: isHidden } = this.#meaning();
    const telling = seen.flatMap(([message, isTold]) => (isTold ? message : []));
    const doubtful = seen.flatMap(([message, isTold]) => (isTold ? [] : message));
    // Where all that nodes came to know is in sight, a value that no message has was told to nobody.
    const isInSight = isComplete || (seen.length === 0 && !isHidden);
    const isSure = telling.length > 0 || (isInSight && doubtful.length === 0);
    return {
      value: fact,
      messages: isSure ? telling : doubtful,
      isCertain: isSure,
      isCompleteFor: (nodes) => {
        // Who told it had it anyway, so an acknowledgement that repeats it to him tells him nothing.
        const had = new Set(telling.map(({ src }) => src));
        const names = new Set([...nodes].filter((node) => !had.has(node)));
        return isSure && isInSight && !doubtful.some(({ dest }) => names.has(dest));
      },
    };
  }
}

/** The first that has each fact. */
export function indexFirstByValue<T extends Pick<Receipt, "values">>(
  all: readonly T[],
): ReadonlyMap<WrittenValue, T> {
  const first = new Map<WrittenValue, T>();
  for (const one of all) for (const fact of one.values) if (!first.has(fact)) first.set(fact, one);
  return first;
}
