/** Positions asynchronous replies in a listing, so that each appears above the lines that use it. */
import type { ExecutedLine } from "@gossip-glomers/trace";
import type { Excerpt } from "./fold-loops.ts";

interface PlacedArrival {
  readonly id: number;
  /** The line that sent the request. */
  readonly sender: ExecutedLine;
  /** The number of listed lines above the arrival. */
  readonly index: number;
}

/**
 * Returns the arrivals in time order. If the listing omits the loop iteration that sent a request, the reply
 * is omitted too. An `order` is the sequence number of an executed line.
 *
 * @param parts - the excerpt's rows
 * @param isInterrupted - whether another execution has a row between two values of `order`
 */
export function placeArrivals(
  { lines }: Excerpt,
  parts: readonly ExecutedLine[],
  isInterrupted: (from: number, to: number) => boolean,
): PlacedArrival[] {
  const replies = lines.flatMap((sender) => (sender.arrivals ?? []).map((arrival) => ({ arrival, sender })));
  const placed: PlacedArrival[] = [];
  for (const { arrival, sender } of replies.sort((a, b) => a.arrival.order - b.arrival.order)) {
    const lastIndex = parts.findLastIndex(({ order = 0 }) => order < arrival.order);
    const last = parts[lastIndex];
    if (last === undefined) continue;
    const followsSend = last.order !== sender.order && (last.order ?? 0) > arrival.sentOrder;
    const endsWait = lastIndex + 1 < parts.length && isInterrupted(arrival.sentOrder, arrival.order);
    // Skip the arrival if no listed line ran between the request and the reply. The sending line already
    // shows that reply.
    if (!followsSend && !endsWait) continue;
    placed.push({
      id: arrival.id,
      sender,
      index: followsSend && !endsWait && mayHaveReceived(last) ? lastIndex : lastIndex + 1,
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
