/** Formats the values among a phrase's params, abbreviated to fit into a sentence. */
import { isSameDatum } from "@gossip-glomers/checkers";
import {
  type ExactJson,
  type ExactRecord,
  isExactList,
  isExactRecord,
  printExactJson,
  readExactJson,
} from "@gossip-glomers/history";
import type { BodyValue, Operand, Renderer } from "./phrase.ts";

/** A step has no word limit, so it has room for longer values than a claim. */
export const MAX_STEP_VALUE_CHARS = 40;
const MAX_CLAIM_VALUE_CHARS = 20;
const MAX_JSON_CHARS = 28;
const MAX_SHOWN_ELEMENTS = 3;

/** Formats a value from the history in the renderer's notation. Strings and numbers are shown as they are. */
export function formatOperand(
  value: Operand | number,
  renderer: Renderer,
  maxChars: number = MAX_CLAIM_VALUE_CHARS,
): string {
  return typeof value === "object" ? truncate(renderer.value(value), maxChars) : String(value);
}

/** `abbreviateJson` for a param. */
export function formatBodyValue(value: BodyValue, comparedTo?: BodyValue, key?: string | null): string {
  const other = comparedTo && readExactJson(comparedTo.json);
  return abbreviateJson(readExactJson(value.json), other, key ?? undefined);
}

/**
 * Abbreviates a part of a message. A long list keeps its end, because that is where it grows. A long object
 * keeps one field: `key`, or else the first that differs from `comparedTo`.
 */
export function abbreviateJson(value: ExactJson | undefined, comparedTo?: ExactJson, key?: string): string {
  if (value === undefined || value === null) return "nothing";
  const json = printExactJson(value);
  if (json.length <= MAX_JSON_CHARS) return json;
  if (isExactList(value))
    return truncate(`[…,${value.slice(-MAX_SHOWN_ELEMENTS).map(printExactJson).join()}]`, MAX_JSON_CHARS);
  const field = isExactRecord(value)
    ? abbreviateToField(value, isExactRecord(comparedTo) ? comparedTo : value, key)
    : null;
  return field ?? truncate(json, MAX_JSON_CHARS);
}

function abbreviateToField(record: ExactRecord, other: ExactRecord, key?: string): string | null {
  const names = Object.keys({ ...record, ...other });
  const name =
    names.find((field) => field === key) ?? names.find((field) => !isSameDatum(record[field], other[field]));
  if (name === undefined) return null;
  if (!(name in record)) return `{…} without ${abbreviateJson(name)}`;
  return `{${abbreviateJson(name)}:${abbreviateJson(record[name], other[name], key)},…}`;
}

function truncate(text: string, maxChars: number): string {
  return text.length <= maxChars ? text : `${text.slice(0, maxChars - 1)}…`;
}
