/** Delivers the exceptions that a node's code does not catch. */
import { describeOrigin, type NodeException } from "../exception.ts";
import { describeError } from "../log/describe-error.ts";
import type { Logger } from "../log/logger.ts";
import type { Runtime } from "../runtime.ts";

/** Hands an exception to the runtime, or else logs it. */
export function reportException(runtime: Runtime, log: Logger, exception: NodeException): void {
  if (runtime.reportException !== undefined) runtime.reportException(exception);
  else log.error(`${describeOrigin(exception)}: ${describeError(exception.error)}`);
}
