/** What clients give nodes, and what they are shown of it: the same facts in all workloads, whatever form operations have. */
import { type Datum, EdnList, isVector, Keyword, type Operation } from "@gossip-glomers/history";

/** A value, and the key that it was given to, where there are keys. */
export type KeyedDatum = readonly [value: Datum, key?: string];

/** Steps of transactions that give a value: kafka's, those of lists and those of registers. */
const GIVES: ReadonlySet<string> = new Set(["send", "append", "w"]);

/** What an operation gives: `broadcast 5`, `write [0 3]`, `txn [[:append 9 3]]`. */
export function valuesWrittenBy({ f, value }: Operation): readonly KeyedDatum[] {
  if (f === "broadcast" || f === "add") return [[value]];
  if (!isVector(value)) return [];
  if (f === "write") return [[value[1] ?? null, String(value[0])]];
  return stepsOf(value).flatMap(([name, key, given]): KeyedDatum[] => {
    // Of a message that was sent, its offset is told with it.
    const [, message = given] = isVector(given) ? given : [];
    return GIVES.has(name) ? [[message, String(key)]] : [];
  });
}

/** What an answer shows, of an operation that was ok. */
export function valuesReadBy({ f, value }: Operation, isKeyed: boolean): readonly KeyedDatum[] {
  const items = value instanceof EdnList ? value.items : isVector(value) ? value : [];
  if (f === "read" && isKeyed) return [[items[1] ?? null, String(items[0])]];
  if (f === "read") return items.map((item): KeyedDatum => [item]);
  return stepsOf(items).flatMap(([name, key, shown]): KeyedDatum[] => {
    if (name === "r") return listOf(shown).map((item): KeyedDatum => [item, String(key)]);
    if (name !== "poll" || !(key instanceof Map)) return [];
    return [...key].flatMap(([log, messages]) =>
      listOf(messages).map((message): KeyedDatum => [listOf(message)[1] ?? null, String(log)]),
    );
  });
}

function stepsOf(value: readonly Datum[]): readonly (readonly [name: string, key: Datum, value: Datum])[] {
  return value.flatMap((step) => {
    const [name, key = null, item = null] = isVector(step) ? step : [];
    return name instanceof Keyword ? [[name.name, key, item] as const] : [];
  });
}

function listOf(value: Datum): readonly Datum[] {
  return isVector(value) ? value : [value];
}
