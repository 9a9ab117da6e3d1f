/** Defines the result type of the recognisers in this folder. */
import type { SendEvent } from "@gossip-glomers/trace";
import type { CauseWithFaults } from "../../finding/cause.ts";
import type { TracedRead } from "../missing-value.ts";

/** Why a value is missing. */
export interface MissingValueCause extends CauseWithFaults {
  /** The node that dropped the value, or failed to forward it. */
  readonly node: string;
  /** The first read on `node` that lacks the value. Set only if the node dropped the value. */
  readonly read?: TracedRead | undefined;
  /** Messages to show in addition to those in `cited`. */
  readonly messages?: readonly SendEvent[];
  /**
   * The messages that the node received as the value disappeared: after the last read that returned the
   * value, and before `read`.
   */
  readonly suspects?: readonly SendEvent[];
  /** A message that omitted the value, although its receiver still needed the value. */
  readonly omission?: SendEvent | undefined;
  /** The message to blame. Defaults to the last message in `cited`. */
  readonly rootCause?: SendEvent | undefined;
}
