import { decodeExcerpt } from "../text.ts";

/** A history has its first operation within this many bytes. */
const SNIFF_BYTES = 4096;

/** Matches `:type :invoke` in EDN and `"type": "invoke"` in JSON, or the same with `info`. */
const OPERATION_TYPE = /type"?\s*:?\s*[:"](invoke|info)\b/;

/** Whether the start of a file looks like a history. Rejects files such as deps.edn and package.json. */
export function startsLikeHistory(head: Uint8Array): boolean {
  return OPERATION_TYPE.test(decodeExcerpt(head.subarray(0, SNIFF_BYTES)));
}
