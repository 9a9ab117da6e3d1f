/** Says where the threads of a node that stopped sending were blocked when the run ended. */
import type { Run, ThreadWait } from "@gossip-glomers/history";
import { type Cause, joinCauses } from "../finding/cause.ts";
import { describeWaiters, listStuckRequests, listWaits } from "./blocked-handler.ts";

const BUSY_WAITS: readonly ThreadWait["on"][] = ["send", "mutex", "call"];

/** Adds the node's most relevant blocked line to the cause, if the hooks reported any. */
export function addBlockedThreads(run: Run, node: string, cause: Cause): Cause {
  const waits = listWaits(run, node).filter(({ wait }) => wait.on !== "sleep");
  // Take the first match, because goroutines are listed in start order, and handlers pile up behind a stuck
  // worker.
  //
  // Prefer `BUSY_WAITS`: any other wait may just be an idle handler that has already replied. In Python,
  // other waits count only if a request is unanswered, because a background loop inherits the message of the
  // handler that started it.
  const first =
    waits.find(({ wait }) => BUSY_WAITS.includes(wait.on)) ??
    waits.find((fault) => fault.wait.unit === undefined || listStuckRequests(run, fault).length > 0);
  if (first === undefined) return cause;
  return joinCauses(cause, { facts: [describeWaiters(node, first)], lines: [first.wait.source] });
}
