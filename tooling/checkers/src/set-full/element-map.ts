import type { Datum } from "@gossip-glomers/history";
import { type Identity, identityOf } from "../datum/identity.ts";

/** Larger numbers would make the array sparse, and so no faster than the map. */
const MAX_ARRAY_INDEX = 2 ** 20;

/**
 * A map whose keys are the elements of a set. The reads of a history list millions of them. Nearly always they
 * count up from zero, so they are also kept in an array, which is several times as fast to look up.
 */
export class ElementMap<Value> {
  readonly #byIdentity = new Map<Identity, Value>();
  readonly #byNumber: (Value | undefined)[] = [];

  get(element: Datum): Value | undefined {
    return isArrayIndex(element) ? this.#byNumber[element] : this.#byIdentity.get(identityOf(element));
  }

  set(element: Datum, value: Value): void {
    this.#byIdentity.set(identityOf(element), value);
    if (isArrayIndex(element)) this.#byNumber[element] = value;
  }

  /** In the order in which the elements were first set. */
  values(): Iterable<Value> {
    return this.#byIdentity.values();
  }
}

function isArrayIndex(element: Datum): element is number {
  return (
    typeof element === "number" && Number.isInteger(element) && element >= 0 && element <= MAX_ARRAY_INDEX
  );
}
