/**
 * Finds handlers that hang at a lock. Their clients time out, which fits any history, and the final phase does not
 * repeat every type of request. So a run can be valid although a deadlock has stopped all of a node's writes.
 *
 * A wait alone proves no deadlock, and a Rust lock has no holder from which to prove one. But this one has
 * outlasted its client, the recovery and the final phase, in a healthy cluster. Its end could only bring a late reply.
 */
import { CLIENT_TIMEOUT_NS } from "@gossip-glomers/checkers";
import { isClient, isUnanswered, listFaults, type Run } from "@gossip-glomers/history";
import type { TestOptions } from "../options/read-options.ts";
import { findUnsupportedCall } from "../run/unsupported-calls.ts";

type Conditions = Pick<TestOptions, "seqKv" | "slowMs">;

/** Whether a client's request still waits for a lock at the end of a run in which nothing can have held up its holder. */
export function hasHungHandler(run: Run, options: Conditions): boolean {
  const handlers = run.nodeFaults.flatMap(({ fault }) =>
    fault.fault === "blocked-handler" && fault.wait.on === "mutex" ? fault.handlers : [],
  );
  const hasAbandonedClient = handlers.some(({ message, age }) => {
    const request = message === null ? undefined : run.messages.get(message);
    if (request === undefined || !isClient(request.src)) return false;
    return age >= CLIENT_TIMEOUT_NS && isUnanswered(run, request);
  });
  return hasAbandonedClient && !mayDelayHolder(run, options);
}

/** A correct node may hold a lock while it waits for a peer, or for seq-kv to catch up. */
function mayDelayHolder(run: Run, { seqKv, slowMs }: Conditions): boolean {
  if (seqKv === "oldest" || slowMs.size > 0) return true;
  return listFaults(run).length > 0 || findUnsupportedCall(run, "run") !== null;
}
