/**
 * A script may have a single read, and cut its node off. A correct node then fails that read, and must not be
 * invalid because "no read ever succeeded": a shrunk script has to pass once its bug is fixed.
 */
import { isVector, Keyword, type Operation } from "@gossip-glomers/history";

/** The answers of a working store, which depend only on the script's other operations. */
const RESULTS: ReadonlySet<string> = new Set([
  "key-does-not-exist",
  "key-already-exists",
  "precondition-failed",
]);

/** No fault explains these. */
const REJECTIONS: ReadonlySet<string> = new Set(["not-supported", "malformed-request"]);

/** Whether a correct node might have failed a scripted operation in this way. */
export function isExcusedInScript({ error }: Operation, hasFaults: boolean): boolean {
  const name = isVector(error) ? error[0] : error;
  // An error without a name is an exception of the client, as for a malformed reply.
  if (!(name instanceof Keyword)) return false;
  return RESULTS.has(name.name) || (hasFaults && !REJECTIONS.has(name.name));
}
