/** The symptom that the counter's recognisers explain. A cause must agree with its direction and size. */

import type { Operation, Run } from "@gossip-glomers/history";
import type { Reading } from "../causes/lost-write.ts";
import { isAcknowledged, listAdds, sumDeltas } from "./adds.ts";

/** A final read that returned a total which the adds cannot make. */
export interface WrongRead extends Reading {
  readonly operation: Operation;
  readonly total: number;
}

/** How much the total lacks of the acknowledged adds. Negative if the total is too high. */
export function measureShortfall(run: Run, { total }: WrongRead): number {
  return sumDeltas(listAdds(run).filter(isAcknowledged)) - total;
}

/**
 * Whether leaving out adds can lead to the total. It cannot if the total is above the sum of all increments,
 * or below that of all decrements. A lost message, a stale read or a kill is then not the cause.
 */
export function mayLackAdds(run: Run, { total }: WrongRead): boolean {
  const increments = listAdds(run).filter(({ delta }) => delta > 0);
  const decrements = listAdds(run).filter(({ delta }) => delta < 0);
  return sumDeltas(decrements) <= total && total <= sumDeltas(increments);
}
