/** Prints the values among a phrase's params, abbreviated to fit into a sentence. */

import { isSameDatum } from "@gossip-glomers/checkers";
import {
  type ExactJson,
  isExactList,
  isExactRecord,
  printExactJson,
  readExactJson,
} from "@gossip-glomers/history";
import type { BodyValue, Operand, Renderer } from "./phrase.ts";

export function formatOperand(value: Operand | number, renderer: Renderer, maxLength = 20): string {
  if (typeof value !== "object") return String(value);
  const text = renderer.value(value);
  return text.length <= maxLength ? text : `${text.slice(0, maxLength - 1)}…`;
}

/** A long object is reduced to one field: `key`, or else the first that differs from `other`. */
export function formatBodyValue(value: BodyValue, other?: BodyValue, key?: string | null): string {
  return abbreviateJson(readExactJson(value.json), other && readExactJson(other.json), key ?? undefined);
}

/** So many of a list's last elements are shown. */
const LAST_ELEMENTS = 3;

/** So much of a value fits into a sentence. */
const LONGEST_VALUE = 28;

/**
 * A value of a message as a sentence has it. Of a long list the end matters, as it grows there.
 *
 * A long object is cut down to one field: `key`, or else the first that differs from `other`.
 */
export function abbreviateJson(value: ExactJson | undefined, other?: ExactJson, key?: string): string {
  let text = value === undefined || value === null ? "nothing" : printExactJson(value);
  if (text.length <= LONGEST_VALUE) return text;
  if (isExactList(value)) text = `[…,${value.slice(-LAST_ELEMENTS).map(printExactJson).join()}]`;
  if (isExactRecord(value)) {
    const fields = isExactRecord(other) ? other : value;
    const names = Object.keys({ ...value, ...fields });
    const name =
      names.find((one) => one === key) ?? names.find((one) => !isSameDatum(value[one], fields[one]));
    if (name !== undefined && !(name in value)) return `{…} without ${abbreviateJson(name)}`;
    if (name !== undefined)
      return `{${abbreviateJson(name)}:${abbreviateJson(value[name], fields[name], key)},…}`;
  }
  return text.length <= LONGEST_VALUE ? text : `${text.slice(0, LONGEST_VALUE - 1)}…`;
}

/** A written value as a phrase's params hold it. Sets and counters have no keys. */
export interface KeyedValue {
  readonly value: number;
  readonly key?: string;
}

/** `5`, or `5 in key 9`. */
export function formatKeyedValue({ value, key }: KeyedValue): string {
  return key === undefined ? `${value}` : `${value} in key ${key}`;
}

/** The longest value that the sentence of a step shows. */
export const MAX_STEP_VALUE_CHARS = 40;
