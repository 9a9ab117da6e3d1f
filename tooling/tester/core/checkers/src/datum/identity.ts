/** Reduces Clojure's equality, `=`, to the equality of primitives, so that data can be keys of a `Map`. */
import { type Datum, EdnList, isRecord, isVector, Keyword, printEdn, Tagged } from "@gossip-glomers/trace";

/** A primitive that represents a datum in a `Map` or a `Set`, which would compare objects by reference. */
export type Identity = null | boolean | number | string;

/**
 * Marks an identity as encoded EDN, so that the vector [1] differs from the string "[1]". A string that
 * happens to start with this prefix is also encoded.
 */
const ENCODED_PREFIX = "\u0000";

/**
 * Two data have the same identity exactly if they are equal in Clojure. So 1, 1.0 and "1" all differ, the
 * order within maps and sets does not matter, and a list equals a vector with the same elements.
 *
 * Numbers and strings are their own identities, because a history has millions of them.
 */
export function identityOf(datum: Datum): Identity {
  switch (typeof datum) {
    case "string":
      return datum.startsWith(ENCODED_PREFIX) ? ENCODED_PREFIX + canonicalText(datum) : datum;
    case "number":
    case "boolean":
      return datum;
    default:
      return datum === null ? null : ENCODED_PREFIX + canonicalText(datum);
  }
}

/** Returns the EDN that an identity encodes, or null if the identity is the datum itself. */
export function identityText(identity: Identity): string | null {
  return typeof identity === "string" && identity.startsWith(ENCODED_PREFIX)
    ? identity.slice(ENCODED_PREFIX.length)
    : null;
}

/** Whether Clojure calls two data equal. An absent value is nil. */
export function isSameDatum(left: Datum | undefined, right: Datum | undefined): boolean {
  const a = left ?? null;
  const b = right ?? null;
  // Fast path: nearly all values are primitives, and we can compare primitives without computing identities.
  if (a === b) return true;
  return typeof a === "object" && typeof b === "object" && identityOf(a) === identityOf(b);
}

/** Prints EDN with the elements of maps and sets sorted. */
function canonicalText(datum: Datum): string {
  if (isVector(datum)) return `[${datum.map(canonicalText).join(" ")}]`;
  if (datum instanceof EdnList) return canonicalText(datum.items);
  if (datum instanceof Set) return `#{${[...datum].map(canonicalText).sort().join(" ")}}`;
  if (datum instanceof Tagged) return `#${datum.tag} ${canonicalText(datum.value)}`;
  if (datum instanceof Map) return canonicalMapText([...datum]);
  if (isRecord(datum)) {
    const entries: [Datum, Datum][] = [];
    for (const [name, value] of Object.entries(datum)) {
      if (value !== undefined) entries.push([new Keyword(name), value]);
    }
    return canonicalMapText(entries);
  }
  return printEdn(datum);
}

function canonicalMapText(entries: readonly (readonly [Datum, Datum])[]): string {
  const texts = entries.map(([key, value]) => `${canonicalText(key)} ${canonicalText(value)}`);
  return `{${texts.sort().join(", ")}}`;
}
