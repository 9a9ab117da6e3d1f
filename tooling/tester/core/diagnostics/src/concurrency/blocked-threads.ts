/**
 * Helps explain why a node stopped sending. Reports where its threads were blocked at the end of the run.
 *
 * If a Go node never sent a value, or every copy was lost, the report names a line where goroutines had been
 * blocked for 5 s. Channel sends, mutexes and calls count as blocking. A goroutine that waits to receive
 * counts as idle.
 */
import type { Run, ThreadWait } from "@gossip-glomers/trace";
import { type Cause, joinCauses } from "../finding/cause.ts";
import { describeWaiters, listBlockedHandlers, listStuckRequests } from "./blocked-handler.ts";

const BUSY_WAITS: readonly ThreadWait["on"][] = ["send", "mutex", "call"];

/** Adds the node's most relevant blocked line to the cause, if the hooks reported any. */
export function addBlockedThreads(run: Run, node: string, cause: Cause): Cause {
  const waits = listBlockedHandlers(run, node).filter(({ wait }) => wait.on !== "sleep");
  // Take the first match. Goroutines are listed in start order, so a stuck worker precedes the handlers that
  // wait for it.
  //
  // Prefer `BUSY_WAITS`, because any other wait may belong to an idle handler that has already replied.
  //
  // In Python, an idle background loop can look like a blocked handler, because it inherits the message of
  // the handler that started it. So for Python, other waits count only if a request is unanswered.
  const first =
    waits.find(({ wait }) => BUSY_WAITS.includes(wait.on)) ??
    waits.find((fault) => fault.wait.unit === undefined || listStuckRequests(run, fault).length > 0);
  if (first === undefined) return cause;
  return joinCauses(cause, { facts: [describeWaiters(node, first)], lines: [first.wait.source] });
}
