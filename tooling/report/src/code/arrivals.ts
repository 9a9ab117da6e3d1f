/** Positions asynchronous replies in a listing, so that each appears above the lines that use it. */
import type { ExecutedLine } from "@gossip-glomers/history";
import type { Excerpt } from "./fold-loops.ts";
import { listStatements } from "./lines.ts";

interface PlacedArrival {
  readonly id: number;
  /** The line that sent the request. */
  readonly sender: ExecutedLine;
  /** The number of listed lines above the arrival. */
  readonly index: number;
}

/**
 * Returns the arrivals in time order. If the listing omits the loop iteration that sent a request, the reply
 * is omitted too. The exception is a cited reply whose callback is listed.
 */
export function placeArrivals(
  { execution, lines, ambiguousLines }: Excerpt,
  cited: readonly number[],
): PlacedArrival[] {
  const listed = new Set(lines);
  const statements = listStatements(execution);
  const replies = execution.lines.flatMap((sender) =>
    (sender.arrivals ?? []).map((arrival) => ({ arrival, sender })),
  );
  const placed: PlacedArrival[] = [];
  for (const { arrival, sender } of replies.sort((a, b) => a.arrival.order - b.arrival.order)) {
    const isSenderShown = listed.has(sender) && !ambiguousLines.has(sender);
    if (!isSenderShown && !cited.includes(arrival.id)) continue;
    const lastIndex = lines.findLastIndex(({ order = 0 }) => order < arrival.order);
    const last = lines[lastIndex];
    if (last === undefined) continue;
    const followsSend = last !== sender && (last.order ?? 0) > arrival.sentOrder;
    // Skip the arrival if no listed line ran between the request and the reply. The sending line already
    // shows that reply.
    if (isSenderShown && !followsSend) continue;
    const next = statements.find(({ order = 0 }) => order > arrival.order);
    const startsCallback = next !== undefined && listed.has(next) && next.thread !== sender.thread;
    if (!isSenderShown && !startsCallback) continue;
    placed.push({
      id: arrival.id,
      sender,
      index: followsSend && mayHaveReceived(last) ? lastIndex : lastIndex + 1,
    });
  }
  return placed;
}

/**
 * Detects a blocking receive such as `reply := <-replies`. The line starts before the reply arrives, yet uses
 * the reply's data.
 */
function mayHaveReceived({ waited, values, messages }: ExecutedLine): boolean {
  return waited !== undefined && values.length > 0 && messages.length === 0;
}
