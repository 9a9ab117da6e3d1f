/** Warns about arguments that are valid, but probably mistaken. */
import { type WarningLog, warnOnce } from "../log/warn-once.ts";

const CHAR_CODE_OF_NINE = 57;

/** Catches `for (const peer in node.peers)`, which yields "0", "1" and so on. */
export function checkDestination(
  dest: string,
  node: { readonly nodeIds: readonly string[] },
  log: WarningLog,
): void {
  // Fast path: every valid Maelstrom address starts with a letter.
  if (dest.charCodeAt(0) > CHAR_CODE_OF_NINE) return;
  if (!/^\d+$/.test(dest) || node.nodeIds.includes(dest)) return;
  warnOnce(
    log,
    `The destination "${dest}" is not a node ID. To loop over IDs, use for...of, not for...in.`,
    "index as destination",
  );
}
