import { decodeExcerpt } from "../text.ts";

/** A history has its first operation within this many bytes. */
const SNIFF_BYTES = 4096;

/** Matches `:type :invoke` in EDN and `"type": "invoke"` in JSON, or the same with `info`. */
const OPERATION_TYPE = /type"?\s*:?\s*[:"](invoke|info)\b/;

/** The key of a verdict. A checker's results quote operations too, but after a verdict. */
const VERDICT_KEY = /[:"]valid\?/;

/** Whether a file's name allows for a history. Jepsen writes its checkers' results to results.edn. */
export function isNamedLikeHistory(name: string): boolean {
  return /\.(edn|json)$/.test(name) && name !== "results.edn";
}

/** Whether the start of a file looks like a history. Rejects files such as deps.edn and package.json. */
export function startsLikeHistory(head: Uint8Array): boolean {
  const text = decodeExcerpt(head.subarray(0, SNIFF_BYTES));
  const operationStart = text.search(OPERATION_TYPE);
  return operationStart >= 0 && !VERDICT_KEY.test(text.slice(0, operationStart));
}
