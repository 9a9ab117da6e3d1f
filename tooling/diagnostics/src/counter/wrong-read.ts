/**
 * Describes a wrong counter read. A proposed cause must explain whether the total is too high or too low, and
 * by how much.
 */

import type { Operation, Run } from "@gossip-glomers/history";
import type { Reading } from "../causes/lost-write.ts";
import { isAcknowledged, listAdds, sumDeltas } from "./adds.ts";

/** A final read whose total the adds cannot produce. */
export interface WrongRead extends Reading {
  readonly operation: Operation;
  readonly total: number;
}

/** Returns the sum of acknowledged adds minus the total. Negative if the total is too high. */
export function measureShortfall(run: Run, { total }: WrongRead): number {
  return sumDeltas(listAdds(run).filter(isAcknowledged)) - total;
}
