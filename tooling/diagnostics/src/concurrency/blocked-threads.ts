/** Says where the threads of a node that stopped sending were blocked when the run ended. */
import type { Run, ThreadWait } from "@gossip-glomers/history";
import { type Cause, joinCauses } from "../finding/cause.ts";
import { describeWaiters, listStuckRequests, listWaits } from "./blocked-handler.ts";

const BUSY_WAITS: readonly ThreadWait["on"][] = ["send", "mutex", "call"];

/** Returns the cause as it is if the hooks reported no such wait in the node. */
export function addBlockedThreads(run: Run, node: string, cause: Cause): Cause {
  const waits = listWaits(run, node).filter(({ wait }) => wait.on !== "sleep");
  // The goroutines come in the order of their start, and handlers pile up behind a worker that is stuck.
  // A handler that has replied may also wait for work, so those waits come last.
  // In Python, a background loop has the message of the handler that has started it, so they are left out.
  const first =
    waits.find(({ wait }) => BUSY_WAITS.includes(wait.on)) ??
    waits.find((fault) => fault.wait.unit === undefined || listStuckRequests(run, fault).length > 0);
  if (first === undefined) return cause;
  return joinCauses(cause, { facts: [describeWaiters(node, first)], lines: [first.wait.source] });
}
