/** A history has its first operation within this many bytes. */
export const SNIFF_BYTES = 4096;

/** Matches `:type :invoke` in EDN and `"type": "invoke"` in JSON, or the same with `info`. */
const OPERATION_TYPE = /type"?\s*:?\s*[:"](invoke|info)\b/;

/** Whether the first `SNIFF_BYTES` of a file are those of a history, and not of a deps.edn or a package.json. */
export function startsLikeHistory(head: string): boolean {
  return OPERATION_TYPE.test(head);
}
