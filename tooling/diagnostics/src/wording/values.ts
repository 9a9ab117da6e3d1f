/** Prints the values among a phrase's params, abbreviated to fit into a sentence. */
import { readExactJson } from "@gossip-glomers/history";
import { said } from "../finding/words.ts";
import type { BodyValue, Operand, Renderer } from "./ids.ts";

export function printOperand(value: Operand | number, renderer: Renderer, maxLength = 20): string {
  if (typeof value !== "object") return String(value);
  const text = renderer.value(value);
  return text.length <= maxLength ? text : `${text.slice(0, maxLength - 1)}…`;
}

/** A long object is reduced to one field: `key`, or else the first that differs from `other`. */
export function printBodyValue(value: BodyValue, other?: BodyValue, key?: string | null): string {
  return said(readExactJson(value.json), other && readExactJson(other.json), key ?? undefined);
}
