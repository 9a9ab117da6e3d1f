import type { SendEvent } from "../trace/events.ts";

/**
 * A map from id to message that iterates in the order of sending.
 *
 * Ids normally count up from zero, so messages are stored in an array, which is ten times faster to build
 * than a `Map`. An edited or concatenated trace may have other ids, and those go into a `Map`.
 */
export class Messages {
  readonly #sequential: SendEvent[] = [];
  readonly #others = new Map<number, SendEvent>();

  /** Adds a message, replacing any earlier one with the same id. */
  add(message: SendEvent): void {
    const { id } = message;
    const isNext = id === this.#sequential.length && this.#others.size === 0;
    if (isNext || this.#sequential[id] !== undefined) this.#sequential[id] = message;
    else this.#others.set(id, message);
  }

  get(id: number): SendEvent | undefined {
    return this.#sequential[id] ?? this.#others.get(id);
  }

  values(): Iterable<SendEvent> {
    return this.#others.size === 0 ? this.#sequential : [...this.#sequential, ...this.#others.values()];
  }
}
