import { type Datum, EdnSymbol, Float, isRecord, itemsOf, Keyword, setOwn, Tagged } from "./datum.ts";
import { printEdn } from "./edn/print.ts";
import type { ExactJson } from "./exact-json.ts";

/**
 * Converts a datum to plain JSON, as a Clojure client does when it sends one. The conversion is lossy:
 * keywords and symbols become their names, sets and lists become arrays, tags are dropped, and map keys,
 * NaN and the infinities become strings.
 */
export function wireJson(datum: Datum): ExactJson {
  if (typeof datum === "number") return Number.isFinite(datum) ? datum : String(datum);
  if (datum === null || typeof datum !== "object" || datum instanceof Float) return datum;
  if (datum instanceof Keyword || datum instanceof EdnSymbol) return datum.name;
  if (datum instanceof Tagged) return wireJson(datum.value);

  const items = datum instanceof Set ? [...datum] : itemsOf(datum);
  if (items !== null) return items.map(wireJson);

  const json: { [name: string]: ExactJson } = {};
  if (datum instanceof Map) {
    for (const [key, value] of datum) setOwn(json, printKey(key), wireJson(value));
  } else if (isRecord(datum)) {
    for (const [name, value] of Object.entries(datum)) {
      if (value !== undefined) setOwn(json, name, wireJson(value));
    }
  }
  return json;
}

function printKey(key: Datum): string {
  const json = wireJson(key instanceof Float ? key.value : key);
  return typeof json === "string" || typeof json === "number" ? String(json) : printEdn(key);
}
