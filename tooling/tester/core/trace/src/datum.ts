/**
 * `Datum`, the type of the values in histories and results: JSON plus the other types of Clojure's EDN.
 *
 * Maelstrom reads a JSON body with keyword keys, so `{"type":"echo_ok"}` becomes `{:type "echo_ok"}`. A plain
 * object here is therefore a map with keyword keys, and a `Map` has keys of any type, like the Kafka poll
 * `{"7" [[0 1]]}`. Strings and keywords are distinct: in `[:isolated {"n0" #{"n1"}}]`, only `:isolated` is a
 * keyword.
 *
 * The other classes exist so that a stored result prints exactly as it was read: `(1)` is not `[1]`, and
 * `1.0` is not `1`. Our results must use `EdnList` and `Float` wherever Maelstrom's results contain a list or
 * a float.
 */

/** An EDN keyword, written `:name`. */
export class Keyword {
  readonly name: string;

  constructor(name: string) {
    this.name = name;
  }
}

export function keyword(name: string): Keyword {
  return new Keyword(name);
}

/** A float with an integer value, such as `1.0`. Other floats, such as `0.5`, are plain numbers. */
export class Float {
  readonly value: number;

  constructor(value: number) {
    this.value = value;
  }
}

/** An EDN list, `(1 2)`. An array is an EDN vector, `[1 2]`. */
export class EdnList {
  readonly items: readonly Datum[];

  constructor(items: readonly Datum[]) {
    this.items = items;
  }
}

/** An EDN symbol, such as the Java class name `clojure.lang.ExceptionInfo`. */
export class EdnSymbol {
  readonly name: string;

  constructor(name: string) {
    this.name = name;
  }
}

/** A value with a reader tag, `#inst "2026-01-01"`, or a record, `#jepsen.history.Op{:index 0}`. */
export class Tagged {
  readonly tag: string;
  readonly value: Datum;

  constructor(tag: string, value: Datum) {
    this.tag = tag;
    this.value = value;
  }
}

/** Any value of an operation or a result. An integer beyond ±(2^53 − 1) is a bigint. */
export type Datum =
  | null
  | boolean
  | number
  | bigint
  | string
  | Keyword
  | Float
  | EdnSymbol
  | Tagged
  | EdnList
  | readonly Datum[]
  | ReadonlySet<Datum>
  | ReadonlyMap<Datum, Datum>
  | DatumRecord;

/** A map with keyword keys: `{ "ok-count": 3 }` is `{:ok-count 3}`. Undefined values count as absent. */
export interface DatumRecord {
  readonly [keyword: string]: Datum | undefined;
}

/** Like `Array.isArray`, but also narrows the type to a readonly array. */
export function isVector(datum: Datum | undefined): datum is readonly Datum[] {
  return Array.isArray(datum);
}

/** Returns the items of a vector or list, or null for any other datum. */
export function itemsOf(datum: Datum | undefined): readonly Datum[] | null {
  if (isVector(datum)) return datum;
  return datum instanceof EdnList ? datum.items : null;
}

export function isRecord(datum: Datum | undefined): datum is DatumRecord {
  return (
    typeof datum === "object" &&
    datum !== null &&
    !Array.isArray(datum) &&
    !(datum instanceof Map) &&
    !(datum instanceof Set) &&
    !(datum instanceof Keyword) &&
    !(datum instanceof Float) &&
    !(datum instanceof EdnSymbol) &&
    !(datum instanceof Tagged) &&
    !(datum instanceof EdnList)
  );
}

export function recordOf(entries: Iterable<readonly [string, Datum]>): DatumRecord {
  const record: { [name: string]: Datum } = {};
  for (const [name, value] of entries) setOwn(record, name, value);
  return record;
}

/** Builds a map from alternating keys and values: a record if all keys are keywords, or else a `Map`. */
export function mapOf(items: readonly Datum[]): Datum {
  const record: { [name: string]: Datum } = {};
  for (let position = 0; position < items.length; position += 2) {
    const key = items[position];
    if (!(key instanceof Keyword)) return new Map(pairsOf(items));
    setOwn(record, key.name, items[position + 1] ?? null);
  }
  return record;
}

function* pairsOf(items: readonly Datum[]): Iterable<readonly [Datum, Datum]> {
  for (let position = 0; position < items.length; position += 2)
    yield [items[position] ?? null, items[position + 1] ?? null];
}

/**
 * Sets an own property, even if the key is `__proto__`, which a node may send. `Object.fromEntries` is as
 * safe, but three times slower in V8.
 */
export function setOwn<Value>(record: { [key: string]: Value }, key: string, value: Value): void {
  if (key !== "__proto__") record[key] = value;
  else Object.defineProperty(record, key, { value, enumerable: true, configurable: true, writable: true });
}
