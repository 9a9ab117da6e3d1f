/** Defines the wrong read that the counter's recognisers explain, and measures its error. */

import type { Operation, Run } from "@gossip-glomers/trace";
import type { Reading } from "../causes/lost-write.ts";
import { isAcknowledged, listAdds, sumDeltas } from "./adds.ts";

/** A final read that returned an impossible total, given the adds. */
export interface WrongRead extends Reading {
  readonly operation: Operation;
  readonly total: number;
}

/** Returns the sum of acknowledged adds minus the total. Negative if the total is too high. */
export function measureShortfall(run: Run, { total }: WrongRead): number {
  return sumDeltas(listAdds(run).filter(isAcknowledged)) - total;
}
