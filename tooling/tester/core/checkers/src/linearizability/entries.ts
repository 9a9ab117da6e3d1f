/** Encodes a register's operations for the search. Values become small integers, which compare quickly. */
import type { Datum } from "@gossip-glomers/trace";
import { type Identity, identityOf } from "../datum/identity.ts";
import type { RegisterOp } from "./register-op.ts";

/** The id of the initial value. */
export const NIL = 0;

/** The id that an `Entry` stores when `expected`, `excluded` or `written` is undefined. */
export const NONE = -1;

/** A `RegisterOp` with value ids. */
export interface Entry<Op> {
  readonly op: Op;
  readonly expected: number;
  readonly excluded: number;
  readonly written: number;
  readonly invokedAt: number;
  readonly completedAt: number;
}

export interface EncodedHistory<Op> {
  /** The operations that must be linearized, in the order of their invocations. */
  readonly completed: readonly Entry<Op>[];
  /** The indeterminate operations that would change the register, in the order of their invocations. */
  readonly indeterminate: readonly Entry<Op>[];
  /** The value for each id. */
  readonly values: readonly Datum[];
}

export function encodeHistory<Op extends RegisterOp>(ops: readonly Op[]): EncodedHistory<Op> {
  const values: Datum[] = [null];
  const ids = new Map<Identity, number>([[null, NIL]]);
  function encode(value: Datum | undefined): number {
    if (value === undefined) return NONE;
    const identity = identityOf(value);
    let id = ids.get(identity);
    if (id === undefined) {
      id = values.length;
      values.push(value);
      ids.set(identity, id);
    }
    return id;
  }

  const completed: Entry<Op>[] = [];
  const indeterminate: Entry<Op>[] = [];
  for (const op of ops.toSorted((a, b) => a.invokedAt - b.invokedAt)) {
    const entry = {
      op,
      expected: encode(op.expected),
      excluded: encode(op.excluded),
      written: encode(op.written),
      invokedAt: op.invokedAt,
      completedAt: op.completedAt,
    };
    if (Number.isFinite(op.completedAt)) completed.push(entry);
    else if (entry.written !== NONE) indeterminate.push(entry);
  }
  return { completed, indeterminate, values };
}

/** Whether the operation's precondition holds for a register with this value. */
export function isEnabled({ expected, excluded }: Entry<unknown>, value: number): boolean {
  return expected === NONE ? excluded !== value : expected === value;
}

/** Whether the operation is a write, which unlike a cas does not depend on the previous value. */
export function isBlindWrite({ expected, written }: Entry<unknown>): boolean {
  return expected === NONE && written !== NONE;
}
