/** Formats the values among a phrase's params, abbreviated to fit into a sentence. */
import { isSameDatum } from "@gossip-glomers/checkers";
import {
  type ExactJson,
  type ExactRecord,
  isExactList,
  isExactRecord,
  printExactJson,
  readExactJson,
  viewReceivedField,
} from "@gossip-glomers/trace";
import { truncate } from "./excerpts.ts";
import type { BodyValue, Operand, Renderer } from "./params.ts";

/** The length limit for a history value in a diagram step. Each step gets a whole line. */
export const MAX_STEP_VALUE_CHARS = 40;

/**
 * The length limit for a history value in a fact. It is lower, because several facts share one short
 * paragraph.
 */
const MAX_FACT_VALUE_CHARS = 20;

/** JSON from a message body is abbreviated beyond this length. Steps and facts use the same limit. */
const MAX_JSON_CHARS = 28;

/** An abbreviated list keeps at most this many elements. */
const MAX_SHOWN_ELEMENTS = 3;

/** Formats a value from the history in the renderer's notation. Strings and numbers are shown as they are. */
export function formatOperand(
  value: Operand | number,
  renderer: Renderer,
  maxChars: number = MAX_FACT_VALUE_CHARS,
): string {
  return typeof value === "object" ? truncate(renderer.value(value), maxChars) : String(value);
}

/** Like `abbreviateJson`, but takes the serialized values in a phrase's params. */
export function formatBodyValue(
  value: BodyValue,
  comparedTo?: BodyValue,
  key?: string | null,
  sought: readonly BodyValue[] = [],
): string {
  const other = comparedTo && readExactJson(comparedTo.json);
  return abbreviateJson(
    parseInOrder(value),
    other,
    key ?? undefined,
    sought.map(({ json }) => readExactJson(json)),
  );
}

/**
 * Parses a value, and keeps its key order. Parsing sorts integer keys. If that changed the text, the value
 * was quoted in the order in which a node received it, so we restore that order.
 */
function parseInOrder({ json }: BodyValue): ExactJson {
  const parsed = readExactJson(json);
  return printExactJson(parsed) === json ? parsed : viewReceivedField(parsed);
}

/**
 * Abbreviates JSON from a message. For a long list, shows the end, because new elements appear there. For a
 * long object, shows one field: `key`, or else the first field that differs from `comparedTo`.
 *
 * @param sought values to keep visible. A long list also shows the first elements that equal or contain one
 * of them.
 */
export function abbreviateJson(
  value: ExactJson | undefined,
  comparedTo?: ExactJson,
  key?: string,
  sought: readonly ExactJson[] = [],
): string {
  if (value === undefined || value === null) return "nothing";
  const json = printExactJson(value);
  if (json.length <= MAX_JSON_CHARS) return json;
  if (isExactList(value)) return abbreviateList(value, sought);
  if (isExactRecord(value)) {
    // If `comparedTo` is not an object, compare `value` with itself. Then only `key` can select a field.
    const other = isExactRecord(comparedTo) ? comparedTo : value;
    const name = chooseField(value, other, key);
    if (name !== undefined) return abbreviateToField(value, name, other, key, sought);
  }
  return truncate(json, MAX_JSON_CHARS);
}

/**
 * Prints as many trailing elements as fit, such as `[…,7,8,9]`. If even the last element alone is too long,
 * it is truncated.
 */
function abbreviateList(list: readonly ExactJson[], sought: readonly ExactJson[]): string {
  const printLast = (count: number): string => {
    const ellipsis = count < list.length ? "…," : "";
    return `[${ellipsis}${list.slice(-count).map(printExactJson).join()}]`;
  };
  let count = MAX_SHOWN_ELEMENTS;
  while (count > 1 && printLast(count).length > MAX_JSON_CHARS) count--;
  const matches = [...list.keys()].filter((index) => sought.some((value) => contains(list[index], value)));
  if (matches.every((index) => index >= list.length - count))
    return truncate(printLast(count), MAX_JSON_CHARS);
  return printElements(list, new Set([...matches.slice(0, MAX_SHOWN_ELEMENTS - 1), list.length - 1]));
}

/**
 * Prints only the elements at `indices`, such as `[…,4,…,9]`. The indices must be ascending, and include the
 * list's last index.
 */
function printElements(list: readonly ExactJson[], indices: ReadonlySet<number>): string {
  const parts: string[] = [];
  for (const index of indices) {
    if (index > 0 && !indices.has(index - 1)) parts.push("…");
    parts.push(truncate(printExactJson(list[index] ?? null), MAX_JSON_CHARS));
  }
  return `[${parts.join()}]`;
}

function contains(json: ExactJson | undefined, value: ExactJson): boolean {
  if (isExactList(json)) return json.some((element) => contains(element, value));
  if (isExactRecord(json)) return Object.values(json).some((field) => contains(field, value));
  return isSameDatum(json, value);
}

/** Returns `key` if either object has such a field, and otherwise the first field in which they differ. */
function chooseField(record: ExactRecord, other: ExactRecord, key?: string): string | undefined {
  const names = Object.keys({ ...record, ...other });
  if (key !== undefined && names.includes(key)) return key;
  return names.find((name) => !isSameDatum(record[name], other[name]));
}

/**
 * Prints only the field `name`, with its value abbreviated: `{"9":[1,2],…}`. If only `other` has the field,
 * prints `{…} without "9"`.
 */
function abbreviateToField(
  record: ExactRecord,
  name: string,
  other: ExactRecord,
  key: string | undefined,
  sought: readonly ExactJson[],
): string {
  const quotedName = abbreviateJson(name);
  if (!(name in record)) return `{…} without ${quotedName}`;
  const ellipsis = Object.keys(record).length > 1 ? ",…" : "";
  return `{${quotedName}:${abbreviateJson(record[name], other[name], key, sought)}${ellipsis}}`;
}
