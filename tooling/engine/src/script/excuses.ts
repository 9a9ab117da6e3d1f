/**
 * Excuses failures that a script forces on a correct node. For example, a script may have a single read, and
 * cut its node off. That run must not be invalid because "no read ever succeeded": a shrunk script has to
 * pass once its bug is fixed.
 */
import { isVector, Keyword, type Operation } from "@gossip-glomers/history";

/** Errors that a correct store can return without any fault, such as for a read of an unwritten key. */
const RESULTS: ReadonlySet<string> = new Set([
  "key-does-not-exist",
  "key-already-exists",
  "precondition-failed",
]);

/** Errors that no injected fault can excuse. */
const REJECTIONS: ReadonlySet<string> = new Set(["not-supported", "malformed-request"]);

/** Whether a correct node might have failed a scripted operation in this way. */
export function isExcusedInScript({ error }: Operation, hasFaults: boolean): boolean {
  const name = isVector(error) ? error[0] : error;
  // Do not excuse an unnamed error, which is a client exception, for example after a malformed reply.
  if (!(name instanceof Keyword)) return false;
  return RESULTS.has(name.name) || (hasFaults && !REJECTIONS.has(name.name));
}
