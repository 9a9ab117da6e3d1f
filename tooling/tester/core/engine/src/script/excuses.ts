/**
 * Excuses failures that even a correct node cannot avoid under a script. For example, a script may send its
 * only read to a partitioned node. We must not report "no read ever succeeded" for that run, because a shrunk
 * script has to pass once the bug is fixed.
 */
import { isVector, Keyword, type Operation, STATE_ERROR_NAMES } from "@gossip-glomers/trace";

/** Errors that no injected fault can excuse. */
const REJECTIONS: ReadonlySet<string> = new Set(["not-supported", "malformed-request"]);

/** Whether this scripted operation could fail with the same error on a correct node. */
export function isExcusedInScript({ error }: Operation, hasFaults: boolean): boolean {
  const name = isVector(error) ? error[0] : error;
  // An error without a name is a client exception, caused for example by a malformed reply. Never excuse it.
  if (!(name instanceof Keyword)) return false;
  return STATE_ERROR_NAMES.has(name.name) || (hasFaults && !REJECTIONS.has(name.name));
}
