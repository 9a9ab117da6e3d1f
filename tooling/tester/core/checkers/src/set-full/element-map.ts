import type { Datum } from "@gossip-glomers/trace";
import { type Identity, identityOf } from "../datum/identity.ts";

/** Larger numbers would make the array sparse, and so no faster than the map. */
const MAX_ARRAY_INDEX = 2 ** 20;

/**
 * A map keyed by set elements, optimized for the millions of lookups in a history. Elements nearly always
 * count up from zero, so small integers are also stored in an array, which is several times faster.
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
