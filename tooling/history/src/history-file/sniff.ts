/** A history has its first operation within this many bytes. */
export const SNIFF_BYTES = 4096;

/** Matches `:type :invoke` in EDN and `"type": "invoke"` in JSON, or the same with `info`. */
const OPERATION_TYPE = /type"?\s*:?\s*[:"](invoke|info)\b/;

/**
 * Whether a file's first `SNIFF_BYTES` look like a history. Rejects files such as deps.edn and package.json.
 */
export function startsLikeHistory(head: string): boolean {
  return OPERATION_TYPE.test(head);
}
