import { isRecord, Tagged } from "../datum.ts";
import { type ExactRecord, isExactRecord } from "../exact-json.ts";
import { wireJson } from "../wire-json.ts";
import { EdnSyntaxError, readEdn } from "./read.ts";

/**
 * Turns a map or a record that Maelstrom has printed into JSON. Returns null if it cannot be read back, as when a
 * node has put a space into the name of a field.
 */
export function readPrintedRecord(printed: string): ExactRecord | null {
  try {
    const datum = readEdn(printed);
    const record = datum instanceof Tagged ? datum.value : datum;
    const json = isRecord(record) ? wireJson(record) : null;
    return isExactRecord(json) ? json : null;
  } catch (error) {
    if (error instanceof EdnSyntaxError) return null;
    throw error;
  }
}
