import type { Operation } from "@gossip-glomers/history";
import type { TracePosition } from "../evidence/journal.ts";

/** A final read that returned a total which the adds cannot make. The counter's recognisers explain one. */
export interface WrongRead {
  readonly operation: Operation;
  /** The node that computed the total. With a leader, that is not the node that the client asked. */
  readonly node: string;
  readonly total: number;
  /** When that node replied. */
  readonly replyPosition: TracePosition;
}
