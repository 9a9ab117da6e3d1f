/**
 * Where facts turn up in a trace, before anything is made of it: who was given which by a client, at which places nodes sent them to
 * each other, and which ones their answers showed. Read places.ts first.
 */

import { getOrAdd, type Run } from "@gossip-glomers/checkers";
import { isClient, type OperationEvent, type SendEvent } from "@gossip-glomers/history";
import { type FieldPath, FieldPaths } from "./field-paths.ts";
import { Journal } from "./journal.ts";
import { valuesReadBy, valuesWrittenBy } from "./operation-values.ts";
import { type WrittenValue, WrittenValues } from "./written-values.ts";

/**
 * Something that a node came to know, or showed that it knew, for the first time. Nodes and facts are counted from 0.
 *
 * `elsewhere` is what was in a message from a service or anybody else: nobody can say where that had it from.
 */
export interface Occurrence {
  readonly kind: "given" | "elsewhere" | "shown" | "sent" | "received";
  readonly node: number;
  readonly value: number;
  /** Where in a message between nodes it was sent or received. */
  readonly path: FieldPath | undefined;
}

/** More places have numbers only if fields are named at random, and then there is nothing to be learned of them. */
const MOST_PLACES = 100;

/** Walks through a trace. Every number of every message is looked at, so it is numbers here, and no objects, as far as it goes. */
export class Occurrences {
  /** In the order of the trace. */
  readonly all: Occurrence[] = [];
  readonly writtenValues: WrittenValues;
  readonly paths: FieldPaths;
  /** Where there was once a number that was no fact yet. */
  readonly refuted: Set<FieldPath> = new Set();
  readonly #run: Run;
  readonly #nodes: ReadonlyMap<string | undefined, number>;
  /** The facts that clients have given by now. */
  readonly #born: Uint8Array;
  /** What was seen already, by node and fact: one table for each kind, or for each place where something was sent or received. */
  readonly #seen = new Map<Occurrence["kind"], Map<number, Uint8Array>>();
  /** What is news to the receiver in messages that are on their way, by their ids. */
  readonly #pending = new Map<number, Occurrence[]>();

  constructor(run: Run) {
    this.#run = run;
    this.writtenValues = WrittenValues.of(run);
    const journal = Journal.of(run);
    this.paths = new FieldPaths(this.writtenValues.isKeyed, (message) => journal.requestOf(message));
    this.#born = new Uint8Array(this.writtenValues.all.length);
    const nodes = new Set([...run.operationEvents.values()].flatMap(({ node }) => node ?? []));
    this.#nodes = new Map([...nodes].map((node, index) => [node, index]));
    for (const event of run.events) {
      if (event.kind === "send") this.#send(event);
      else if (event.kind === "recv") this.#receive(event.id);
      else if (event.kind === "op") this.#operation(event);
    }
  }

  get nodeCount(): number {
    return this.#nodes.size;
  }

  isBetweenNodes({ src, dest }: SendEvent): boolean {
    return this.#nodes.has(src) && this.#nodes.has(dest);
  }

  #send(message: SendEvent): void {
    const given = this.writtenValues.inRequest(message.id);
    const [from, to] = [this.#nodes.get(message.src), this.#nodes.get(message.dest)];
    if (given.length > 0) this.#give(given, to);
    if (isClient(message.src) || to === undefined) return;
    const news: Occurrence[] = [];
    let last: number | undefined;
    this.paths.visitNumbers(message, (number, place, key) => {
      if (from === undefined) {
        // It is seen once with each possible key.
        if (number === last) return;
        last = number;
        // A service's answer does not name the key that it was asked for.
        for (const { index } of this.writtenValues.withValue(number)) this.#learn("elsewhere", to, index);
        return;
      }
      if (this.refuted.has(place)) return;
      const fact = this.writtenValues.find(number, key)?.index;
      if (fact === undefined || this.#born[fact] === 0) {
        this.refuted.add(place);
        for (const kind of ["sent", "received"] as const) this.#seen.get(kind)?.delete(place.index);
      } else {
        this.#learn("sent", from, fact, place);
        if (this.#isNews("received", to, fact, place))
          news.push({ kind: "received", node: to, value: fact, path: place });
      }
    });
    if (news.length > 0) this.#pending.set(message.id, news);
  }

  #receive(id: number): void {
    for (const { kind, node, value: fact, path: place } of this.#pending.get(id) ?? [])
      if (place !== undefined && !this.refuted.has(place)) this.#learn(kind, node, fact, place);
    this.#pending.delete(id);
  }

  #operation({ op, node }: OperationEvent): void {
    if (op.type === "invoke") {
      const at = this.#nodes.get(this.#run.operationEvents.get(op.index)?.node);
      this.#give(this.#found(valuesWrittenBy(op)), at);
    }
    const at = this.#nodes.get(node);
    if (op.type !== "ok" || at === undefined) return;
    for (const { index } of this.#found(valuesReadBy(op, this.writtenValues.isKeyed)))
      this.#learn("shown", at, index);
  }

  #found(gifts: ReturnType<typeof valuesWrittenBy>): readonly WrittenValue[] {
    return gifts.flatMap(([value, key]) => this.writtenValues.find(value, key) ?? []);
  }

  #give(facts: readonly WrittenValue[], node: number | undefined): void {
    for (const { index } of facts) {
      this.#born[index] = 1;
      if (node !== undefined) this.#learn("given", node, index);
    }
  }

  #learn(kind: Occurrence["kind"], node: number, fact: number, place?: FieldPath): void {
    if (!this.#isNews(kind, node, fact, place)) return;
    const size = this.nodeCount * this.writtenValues.all.length;
    const ofKind = getOrAdd(this.#seen, kind, () => new Map<number, Uint8Array>());
    const seen = getOrAdd(ofKind, place?.index ?? 0, () => new Uint8Array(size));
    seen[node * this.writtenValues.all.length + fact] = 1;
    this.all.push({ kind, node, value: fact, path: place });
  }

  /** Whether something was not seen yet, and may be. */
  #isNews(kind: Occurrence["kind"], node: number, fact: number, place?: FieldPath): boolean {
    const seen = this.#seen.get(kind);
    const ofPlace = seen?.get(place?.index ?? 0);
    return ofPlace === undefined
      ? (seen?.size ?? 0) < MOST_PLACES
      : ofPlace[node * this.writtenValues.all.length + fact] === 0;
  }
}
