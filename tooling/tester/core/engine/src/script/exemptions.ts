/**
 * Exempts failures that even a correct node cannot avoid under a script. For example, a script may send its
 * only read to a partitioned node. We must not report "no read ever succeeded" for that run, because a shrunk
 * script has to pass once the bug is fixed.
 */
import { isTimeout } from "@gossip-glomers/checkers";
import { RpcError } from "@gossip-glomers/protocol";
import {
  bodyField,
  findLastExchange,
  isVector,
  Keyword,
  type Operation,
  type Run,
  STATE_ERROR_NAMES,
} from "@gossip-glomers/trace";

/** No injected fault can cause these errors, so they are never exempt. */
const REJECTIONS: ReadonlySet<string> = new Set(["not-supported", "malformed-request"]);

/** Whether this scripted operation could fail with the same error on a correct node. */
export function isExemptInScript(run: Run, op: Operation, hasFaults: boolean): boolean {
  const name = nameError(run, op);
  if (name === undefined) return false;
  return STATE_ERROR_NAMES.has(name) || (hasFaults && !REJECTIONS.has(name));
}

/** Returns undefined if the operation succeeded, or if its reply was malformed. */
function nameError(run: Run, op: Operation): string | undefined {
  const name = isVector(op.error) ? op.error[0] : op.error;
  if (name instanceof Keyword) return name.name;
  if (op.exception === undefined) return undefined;
  // Some workloads record every failure as an exception, so only the messages say what happened.
  if (isTimeout(run, op)) return "net-timeout";
  const { reply } = findLastExchange(run, op);
  if (reply === undefined || bodyField(reply, "type") !== "error") return undefined;
  return RpcError.fromBody({ code: bodyField(reply, "code") }).codeName;
}
