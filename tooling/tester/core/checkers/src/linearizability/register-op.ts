/**
 * The model: a compare-and-set register. It starts as nil, which also stands for a key that does not exist.
 */
import { type Datum, isVector } from "@gossip-glomers/trace";
import { isSameDatum } from "../datum/identity.ts";

/** The precondition and the effect of an operation. */
export interface RegisterEffect {
  /**
   * The value that the register must have held: a read's result, or a cas's `from`. Undefined for a write.
   */
  readonly expected: Datum | undefined;
  /** A value that the register cannot have held. If a cas failed its precondition, this is its `from`. */
  readonly excluded?: Datum | undefined;
  /** The new value. Undefined if the operation leaves the register unchanged. */
  readonly written: Datum | undefined;
}

/**
 * An operation that takes effect at one point between two positions in the history. Positions are distinct.
 */
export interface RegisterOp extends RegisterEffect {
  readonly invokedAt: number;
  /**
   * Infinity if the operation is indeterminate: it took effect at any time after its invocation, or never.
   */
  readonly completedAt: number;
}

/**
 * Returns the effect of a successful read, write or cas, or null for any other `f`. A read of nil gets no
 * precondition here, because histories also use nil for reads that never completed.
 */
export function effectOf(f: string, value: Datum): RegisterEffect | null {
  if (f === "read") return { expected: value ?? undefined, written: undefined };
  if (f === "write") return { expected: undefined, written: value };
  if (f !== "cas") return null;
  const [from = null, to = null] = isVector(value) ? value : [];
  return { expected: from, written: isSameDatum(from, to) ? undefined : to };
}
