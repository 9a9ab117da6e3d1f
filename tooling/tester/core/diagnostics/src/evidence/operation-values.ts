/** Extracts the values that an operation writes or reads, in one form for all workloads. */
import { type Datum, EdnList, isVector, Keyword, type Operation } from "@gossip-glomers/trace";

/** A value with its key. Sets and counters have no keys. */
export type KeyedDatum = readonly [value: Datum, key?: string];

/** One step of a transaction, or a Kafka operation: `[:append 9 3]`. */
interface MicroOp {
  readonly f: string;
  readonly key: Datum;
  readonly value: Datum;
}

/** The micro-operations that write: to a Kafka log, to a list and to a register. */
const WRITE_FUNCTIONS: ReadonlySet<string> = new Set(["send", "append", "w"]);

/** Understands `broadcast 5`, `add 5`, `write [0 3]`, `cas [0 [3 4]]` and `txn [[:append 9 3]]`. */
export function listWrittenValues({ f, value }: Operation): readonly KeyedDatum[] {
  if (f === "broadcast" || f === "add") return [[value]];
  if (!isVector(value)) return [];
  // A register's write has the value `[key value]`.
  if (f === "write") return [[value[1] ?? null, String(value[0])]];
  if (f === "cas") return [[listItems(value[1] ?? null)[1] ?? null, String(value[0])]];
  const written: KeyedDatum[] = [];
  for (const microOp of parseMicroOps(value)) {
    if (!WRITE_FUNCTIONS.has(microOp.f)) continue;
    // A completed Kafka send has `[offset message]` in place of its message.
    const pairedMessage = isVector(microOp.value) ? microOp.value[1] : undefined;
    written.push([pairedMessage === undefined ? microOp.value : pairedMessage, String(microOp.key)]);
  }
  return written;
}

/** Lists the keys of a transaction or a Kafka send. The list is empty for any other operation. */
export function listKeys({ value }: Operation): readonly string[] {
  const microOps = parseMicroOps(listItems(value));
  return microOps.some(({ f }) => f === "poll") ? [] : microOps.map(({ key }) => String(key));
}

/** Returns false for unknown workloads, because their operations might write. */
export function isReadOnly({ f, value }: Operation): boolean {
  if (f === "read" || f === "poll") return true;
  const microOps = parseMicroOps(listItems(value));
  return microOps.length > 0 && microOps.every((microOp) => microOp.f === "r");
}

/**
 * Returns the values in the result of a successful operation.
 *
 * @param isKeyed tells a register's `read [key value]` from a set's `read [value value]`
 */
export function listReadValues({ f, value }: Operation, isKeyed: boolean): readonly KeyedDatum[] {
  const items = listItems(value);
  if (f === "read" && isKeyed) return [[items[1] ?? null, String(items[0])]];
  if (f === "read") return items.map((item): KeyedDatum => [item]);
  return parseMicroOps(items).flatMap(listReadValuesInMicroOp);
}

function listReadValuesInMicroOp({ f, key, value }: MicroOp): readonly KeyedDatum[] {
  if (f === "r") return wrapInList(value).map((element): KeyedDatum => [element, String(key)]);
  // A poll has no key. In that position it has a map from each key to its `[offset message]` pairs.
  if (f !== "poll" || !(key instanceof Map)) return [];
  const polled: KeyedDatum[] = [];
  for (const [log, entries] of key) {
    for (const entry of wrapInList(entries)) polled.push([wrapInList(entry)[1] ?? null, String(log)]);
  }
  return polled;
}

function parseMicroOps(items: readonly Datum[]): readonly MicroOp[] {
  const microOps: MicroOp[] = [];
  for (const item of items) {
    const [f, key = null, value = null] = isVector(item) ? item : [];
    if (f instanceof Keyword) microOps.push({ f: f.name, key, value });
  }
  return microOps;
}

export function listItems(value: Datum): readonly Datum[] {
  if (value instanceof EdnList) return value.items;
  return isVector(value) ? value : [];
}

function wrapInList(value: Datum): readonly Datum[] {
  return isVector(value) ? value : [value];
}
