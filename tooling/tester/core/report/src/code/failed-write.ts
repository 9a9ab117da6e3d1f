/** If a read saw a write that was reported as failed, finds the code that led to the writer's error reply. */
import { isReadOnly } from "@gossip-glomers/diagnostics";
import type { Execution, Run } from "@gossip-glomers/trace";
import type { FoldCache } from "./dependences.ts";
import type { Failure } from "./failure.ts";
import { exchangesData, writesState } from "./lines.ts";
import type { LineInExecution, Links } from "./links.ts";

/** Returns the handler of the failed write, and the execution that sent the error, which may be a timer. */
export function listFailedWriters({ readsFailedWrite }: Failure, run: Run, links: Links): Execution[] {
  if (readsFailedWrite !== true) return [];
  const writers = new Set<Execution>();
  for (const { op, request = -1, reply = -1 } of run.operationEvents.values()) {
    if (op.type !== "fail" || isReadOnly(op)) continue;
    // Skip the failed writes that the finding does not cite. A diagram of the whole run may show those too.
    const handler = links.listReceivers(request).find(({ isWitness }) => isWitness);
    if (handler === undefined) continue;
    writers.add(handler);
    for (const { execution } of links.listSenders(reply)) writers.add(execution);
  }
  return [...writers];
}

/**
 * Returns the lines in which the failed writes stored state or sent data. The read may have run the same
 * statements, and a listing shows each statement once, so these lines must be added explicitly.
 */
export function listFailedWriteEffects(failure: Failure, folds: FoldCache, links: Links): LineInExecution[] {
  const { run } = folds.focus;
  return listFailedWriters(failure, run, links).flatMap((execution) => {
    const effects = folds
      .fold(execution)
      .lines.filter((line) => writesState(line) || exchangesData(line, run));
    return effects.map((line) => ({ execution, line }));
  });
}
