/**
 * Gives a key one identity in all operations.
 *
 * Poll results use keys as map keys, which JSON turns into strings: `["send", 7, 1]` is polled as `{"7": …}`.
 * So keys are matched by their text, and keep the spelling used in sends.
 */
import { type Datum, itemsOf, Keyword, type Operation, printEdn, toName } from "@gossip-glomers/trace";
import { type Identity, identityOf } from "../datum/identity.ts";
import { MalformedOperationError } from "../run/malformed-operation.ts";

export type IdentifyKey = (key: Datum) => Identity;

/**
 * Collects the keys that sends use, and returns a function that maps any spelling of a key to its identity.
 * @throws {MalformedOperationError} if two sends spell one key differently, such as `7` and `"7"`
 */
export function collectKeys(completions: readonly Operation[]): IdentifyKey {
  const keysByName = new Map<Identity, Identity>();
  function identifyKey(key: Datum): Identity {
    const name = nameKey(key);
    return keysByName.getOrInsertComputed(name, () => identityOf(key));
  }
  for (const operation of completions) addSentKeys(operation, identifyKey);
  return identifyKey;
}

function addSentKeys(operation: Operation, identifyKey: IdentifyKey): void {
  for (const microOp of itemsOf(operation.value) ?? []) {
    const [f, key = null] = itemsOf(microOp) ?? [];
    if (toName(f) !== "send" || identifyKey(key) === identityOf(key)) continue;
    const expected = `a list in which the key ${printEdn(key)} is written as in the earlier sends`;
    throw new MalformedOperationError(operation, expected);
  }
}

function nameKey(key: Datum): Identity {
  if (typeof key === "number" || typeof key === "bigint") return String(key);
  return identityOf(key instanceof Keyword ? key.name : key);
}

/** Returns the keys of an `assign` or a `subscribe`, or of a rebalance. */
export function listKeys(keys: Datum | undefined, identifyKey: IdentifyKey): readonly Identity[] {
  const items = keys instanceof Set ? [...keys] : (itemsOf(keys) ?? []);
  return items.map(identifyKey);
}
