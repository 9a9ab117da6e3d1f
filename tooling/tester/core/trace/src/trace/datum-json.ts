/**
 * A lossless JSON encoding of `Datum`, for the operations in a trace.
 *
 * JSON's own types are written unchanged, so that people and `jq` can read a trace. Every other type becomes
 * an object with a single key that starts with `$`:
 *
 *     :majority                    {"$keyword":"majority"}
 *     #{"n1" "n2"}                 {"$set":["n1","n2"]}
 *     {"7" [[0 1]]}                {"$map":[["7",[[0,1]]]]}
 *     9007199254740993             {"$integer":"9007199254740993"}
 *     1.0                          {"$float":"1"}
 *     (1 2)                        {"$list":[1,2]}
 *     java.lang.Error              {"$symbol":"java.lang.Error"}
 *     #inst "2026"                 {"$tagged":["inst","2026"]}
 *
 * A node may send an object that looks like one of these. So every object with a key that starts with `$` is
 * escaped: a node's `{"$set":1}` becomes `{"$record":{"$set":1}}`.
 */
import type { Json } from "@gossip-glomers/protocol";
import {
  type Datum,
  type DatumRecord,
  EdnList,
  EdnSymbol,
  Float,
  isRecord,
  isVector,
  Keyword,
  recordOf,
  Tagged,
} from "../datum.ts";
import {
  type ExactJson,
  type ExactRecord,
  isExactList,
  isExactRecord,
  printExactJson,
} from "../exact-json.ts";

/** Encodes a datum. A record's keys are sorted, so that equal records give equal text. */
export function datumToJson(datum: Datum): Json {
  if (datum === null || typeof datum === "boolean" || typeof datum === "string") return datum;
  if (typeof datum === "number") return isJsonNumber(datum) ? datum : { $float: printFloat(datum) };
  if (typeof datum === "bigint") return { $integer: String(datum) };
  if (isVector(datum)) return datum.map(datumToJson);
  if (datum instanceof Keyword) return { $keyword: datum.name };
  if (datum instanceof Float) return { $float: printFloat(datum.value) };
  if (datum instanceof EdnSymbol) return { $symbol: datum.name };
  if (datum instanceof EdnList) return { $list: datum.items.map(datumToJson) };
  if (datum instanceof Tagged) return { $tagged: [datum.tag, datumToJson(datum.value)] };
  if (datum instanceof Set) return { $set: [...datum].map(datumToJson) };
  if (datum instanceof Map)
    return { $map: [...datum].map(([key, value]) => [datumToJson(key), datumToJson(value)]) };
  return isRecord(datum) ? recordToJson(datum) : null;
}

function recordToJson(record: DatumRecord): Json {
  const entries: [string, Json][] = [];
  for (const name of Object.keys(record).sort()) {
    const value = record[name];
    if (value !== undefined) entries.push([name, datumToJson(value)]);
  }
  const json = Object.fromEntries(entries);
  return entries.some(([name]) => name.startsWith("$")) ? { $record: json } : json;
}

/**
 * The inverse of `datumToJson`.
 *
 * @throws {Error} if an object has an unknown `$` key, or a malformed value for it
 */
export function datumFromJson(json: ExactJson): Datum {
  if (isExactList(json))
    return json.some((item) => typeof item === "object") ? json.map(datumFromJson) : json;
  if (!isExactRecord(json)) return json;
  const names = Object.keys(json);
  const name = names[0];
  if (name === undefined || names.length > 1 || !name.startsWith("$")) return recordFromJson(json);
  return taggedFromJson(name, json[name] ?? null);
}

function recordFromJson(json: ExactRecord): DatumRecord {
  return recordOf(Object.entries(json).map(([name, value]) => [name, datumFromJson(value)]));
}

function taggedFromJson(tag: string, json: ExactJson): Datum {
  if (typeof json === "string") {
    if (tag === "$keyword") return new Keyword(json);
    if (tag === "$symbol") return new EdnSymbol(json);
    if (tag === "$integer" && /^-?\d+$/.test(json)) return BigInt(json);
    if (tag === "$float") return parseFloatText(json);
  }
  if (isExactList(json)) {
    if (tag === "$list") return new EdnList(json.map(datumFromJson));
    if (tag === "$set") return new Set(json.map(datumFromJson));
    if (tag === "$map") return new Map(json.map(entryFromJson));
    const [name, value] = json;
    if (tag === "$tagged" && typeof name === "string" && value !== undefined)
      return new Tagged(name, datumFromJson(value));
  }
  if (tag === "$record" && isExactRecord(json)) return recordFromJson(json);
  throw new Error(`${printExactJson({ [tag]: json })} is not a valid encoding of a value`);
}

function entryFromJson(json: ExactJson): [Datum, Datum] {
  const [key, value] = isExactList(json) ? json : [];
  if (key === undefined || value === undefined) throw new Error("an entry of a $map should be [key, value]");
  return [datumFromJson(key), datumFromJson(value)];
}

/** JSON has no NaN or infinities, and `JSON.stringify` drops the sign of −0. */
function isJsonNumber(value: number): boolean {
  return Number.isFinite(value) && !Object.is(value, -0);
}

function printFloat(value: number): string {
  return Object.is(value, -0) ? "-0" : String(value);
}

/** Decodes a `$float`. Whole numbers become a `Float`. Other values, such as NaN, become plain numbers. */
function parseFloatText(text: string): Datum {
  const value = Number(text);
  return Number.isInteger(value) ? new Float(value) : value;
}
