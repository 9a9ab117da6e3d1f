/** Guesses whether a file is a history, from its name and its first bytes. */
import { decodeExcerpt } from "../text.ts";

/** We expect a history's first operation within this many bytes. */
const SNIFF_BYTES = 4096;

/** Matches `:type :invoke` in EDN and `"type": "invoke"` in JSON, or the same with `info`. */
const OPERATION_TYPE = /type"?\s*:?\s*[:"](invoke|info)\b/;

/**
 * Matches the key of a verdict. Results quote operations too, but only after a verdict, so we can reject
 * them.
 */
const VERDICT_KEY = /[:"]valid\?/;

/**
 * Whether a file with this name may be a history. Excludes results.edn, which holds the checkers' results.
 */
export function isNamedLikeHistory(name: string): boolean {
  return /\.(edn|json)$/.test(name) && name !== "results.edn";
}

/** Whether the start of a file looks like a history. Rejects files such as deps.edn and package.json. */
export function startsLikeHistory(head: Uint8Array): boolean {
  const text = decodeExcerpt(head.subarray(0, SNIFF_BYTES));
  const operationStart = text.search(OPERATION_TYPE);
  return operationStart >= 0 && !VERDICT_KEY.test(text.slice(0, operationStart));
}
