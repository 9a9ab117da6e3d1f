/**
 * Finds Rust handlers that hang at a lock. A request that times out is indeterminate, and the final phase does not
 * repeat every type of request. So a run can be valid although a deadlock has stopped all of a node's writes.
 *
 * For Go and Python, the trace has each lock's holder, which proves a deadlock. A Rust lock does not record its
 * holder, and a long wait proves nothing: the holder may be slow, or a backlog may be draining. So the node must be
 * at rest, with no timer and no reply to come that could let the holder go on.
 */
import { CLIENT_TIMEOUT_NS } from "@gossip-glomers/checkers";
import {
  type BlockedHandler,
  findOutcome,
  hasReturned,
  isClient,
  isUnanswered,
  Journal,
  listFaults,
  type Run,
} from "@gossip-glomers/history";
import type { TestOptions } from "../options/read-options.ts";
import { findUnsupportedCall } from "../run/unsupported-calls.ts";

type Conditions = Pick<TestOptions, "seqKv" | "slowMs">;

/** Whether a client's request still waits for a lock at the end of a healthy run, and nothing is left to end the wait. */
export function hasHungHandler(run: Run, options: Conditions): boolean {
  const restingNodes = new Set<string>();
  let hasAbandonedClient = false;
  for (const { node, fault } of run.nodeFaults) {
    if (fault.fault !== "blocked-handler" || !fault.isAtRest) continue;
    restingNodes.add(node);
    hasAbandonedClient ||= outlastsClientAtLock(run, fault);
  }
  return hasAbandonedClient && !mayGetReply(run, restingNodes) && !mayDelayHolder(run, options);
}

function outlastsClientAtLock(run: Run, { wait, handlers }: BlockedHandler): boolean {
  if (wait.on !== "mutex") return false;
  return handlers.some(({ message, age }) => {
    const request = message === null ? undefined : run.messages.get(message);
    if (request === undefined || !isClient(request.src)) return false;
    return age >= CLIENT_TIMEOUT_NS && isUnanswered(run, request);
  });
}

/** Whether a resting node may still get a reply. It gets none to a request that is stuck at a resting node. */
function mayGetReply(run: Run, restingNodes: ReadonlySet<string>): boolean {
  const journal = Journal.of(run);
  const messages = [...restingNodes].flatMap((node) => journal.sentBy(node));
  return messages.some((message) => {
    if (isClient(message.dest) || !journal.isRequest(message)) return false;
    const outcome = findOutcome(run, message);
    const isStuck = outcome.kind === "unanswered" && restingNodes.has(message.dest);
    return !hasReturned(outcome) && !isStuck;
  });
}

/** A correct node may hold a lock while it waits for a peer, or for seq-kv to catch up. */
function mayDelayHolder(run: Run, { seqKv, slowMs }: Conditions): boolean {
  if (seqKv === "oldest" || slowMs.size > 0) return true;
  return listFaults(run).length > 0 || findUnsupportedCall(run, "run") !== null;
}
