/** Upper bounds on the size of a run. Beyond them, it would exhaust memory before its first operation. */
import { InvalidValue, integerFrom, type Parse } from "./parsers.ts";

/** Each node's `init` message lists all nodes, so memory grows with the square of this number. */
export const MAX_NODES = 10_000;
export const MAX_CLIENTS = 100_000;
export const MAX_KEYS = 1_000_000;
export const MAX_TXN_LENGTH = 1_000_000;

export function positiveIntegerUpTo(max: number): Parse<number> {
  return (text) => {
    const value = integerFrom(1)(text);
    if (value > max) throw new InvalidValue(`Must be at most ${max}`);
    return value;
  };
}
