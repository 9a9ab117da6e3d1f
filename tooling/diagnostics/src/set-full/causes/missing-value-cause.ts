/** The result type of the explanations in this folder. */
import type { SendEvent } from "@gossip-glomers/history";
import type { CauseWithFaults } from "../../finding/cause.ts";
import type { TracedRead } from "../missing-value.ts";

/** Why a value is missing. */
export interface MissingValueCause extends CauseWithFaults {
  /** The node at which the value's route ends: it dropped the value, or failed to pass it on. */
  readonly node: string;
  /** The first read on `node` that lacks the value. Set only if the node dropped the value. */
  readonly read?: TracedRead | undefined;
  /** Further messages to show. Those that are cited are shown anyway. */
  readonly messages?: readonly SendEvent[];
  /** The messages that the node received between its last read with the value and its first without. */
  readonly suspects?: readonly SendEvent[];
  /** A message that omitted the value, although its receiver still needed the value. */
  readonly omission?: SendEvent | undefined;
  /** The default is the last cited message. */
  readonly rootCause?: SendEvent | undefined;
}
