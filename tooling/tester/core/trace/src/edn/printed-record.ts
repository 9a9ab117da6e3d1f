import { isRecord, Tagged } from "../datum.ts";
import { type ExactRecord, isExactRecord } from "../exact-json.ts";
import { wireJson } from "../wire-json.ts";
import { EdnSyntaxError, readEdn } from "./read.ts";

/**
 * Converts an EDN map or record from Maelstrom's output to JSON. Returns null if parsing fails, for example
 * because a node put a space in a field name.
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
