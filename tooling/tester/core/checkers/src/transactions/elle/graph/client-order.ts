/** The edges that come from clients and not from data: process order and real-time order. */
import type { Call, CallHistory } from "../../transaction.ts";
import type { GraphBuilder } from "./graph.ts";
import { PROCESS, REALTIME } from "./relation.ts";

/** Links each committed call to the next committed call of its process. */
export function addProcessEdges(calls: readonly Call[], graph: GraphBuilder): void {
  const lastOfProcess = new Map<number, Call>();
  for (const call of calls) {
    if (call.status !== "ok") continue;
    const previous = lastOfProcess.get(call.process);
    if (previous !== undefined) graph.link(previous.id, call.id, PROCESS);
    lastOfProcess.set(call.process, call);
  }
}

/**
 * Links each committed call to those that were invoked after it completed. All such pairs would be
 * quadratically many, so this adds only the transitive reduction, which is linear in the history times its
 * concurrency:
 *
 *     ==a==
 *           ==b==
 *                 ==c==      a → b and b → c, but not a → c
 *
 * The frontier holds the completed calls that precede no other completed call. A new call is linked from the
 * whole frontier. When it completes, it replaces the calls that it was linked from. Those completed first, so
 * the frontier is always a suffix of the completed calls.
 */
export function addRealtimeEdges({ calls, events }: CallHistory, graph: GraphBuilder): void {
  const completed: number[] = [];
  const completedCountAtInvocation = new Int32Array(calls.length);
  let frontierStart = 0;
  for (const event of events) {
    const isInvocation = event >= 0;
    const id = isInvocation ? event : ~event;
    if (isInvocation) {
      completedCountAtInvocation[id] = completed.length;
      for (const predecessor of completed.slice(frontierStart)) graph.link(predecessor, id, REALTIME);
    } else if (calls[id]?.status === "ok") {
      frontierStart = Math.max(frontierStart, completedCountAtInvocation[id] ?? 0);
      completed.push(id);
    }
  }
}
