/**
 * The facts of a run: that a client gave a value, perhaps to a key. There is one object for each, so that facts are compared by
 * reference. Of values that are no numbers there are none, since nobody could find them in messages.
 */

import { getOrAdd, perRun, type Run } from "@gossip-glomers/checkers";
import type { Datum, OperationEvent } from "@gossip-glomers/history";
import { type KeyedDatum, valuesWrittenBy } from "./operation-values.ts";

export interface WrittenValue {
  /** Counting from 0, in the order in which clients gave them. */
  readonly index: number;
  readonly value: number;
  readonly key?: string;
}

export class WrittenValues {
  static readonly of: (run: Run) => WrittenValues = perRun((run) => new WrittenValues(run));

  readonly all: WrittenValue[] = [];
  /** What clients gave by each request, by its id. */
  readonly #byRequest = new Map<number, readonly WrittenValue[]>();
  readonly #byKey = new Map<string | undefined, Map<Datum, WrittenValue>>();
  readonly #byValue = new Map<number, WrittenValue[]>();

  private constructor({ operationEvents }: Run) {
    for (const carrier of operationEvents.values()) {
      if (carrier.op.type !== "invoke") continue;
      const facts = this.writtenBy(carrier);
      if (carrier.request !== undefined && facts.length > 0) this.#byRequest.set(carrier.request, facts);
    }
  }

  /** Whether values belong to keys. */
  get isKeyed(): boolean {
    return !this.#byKey.has(undefined) && this.#byKey.size > 0;
  }

  find(value: Datum, key?: string): WrittenValue | undefined {
    return this.#byKey.get(key)?.get(value);
  }

  /** The same value may have been given to several keys. */
  withValue(value: number): readonly WrittenValue[] {
    return this.#byValue.get(value) ?? [];
  }

  inRequest(id: number): readonly WrittenValue[] {
    return this.#byRequest.get(id) ?? [];
  }

  writtenBy({ op }: Pick<OperationEvent, "op">): readonly WrittenValue[] {
    return valuesWrittenBy(op).flatMap((gift) => this.#add(gift) ?? []);
  }

  #add([value, key]: KeyedDatum): WrittenValue | undefined {
    if (typeof value !== "number") return undefined;
    const ofKey = getOrAdd(this.#byKey, key, () => new Map<Datum, WrittenValue>());
    return getOrAdd(ofKey, value, () => {
      const fact: WrittenValue = { index: this.all.length, value, ...(key === undefined ? {} : { key }) };
      this.all.push(fact);
      getOrAdd(this.#byValue, value, (): WrittenValue[] => []).push(fact);
      return fact;
    });
  }
}
