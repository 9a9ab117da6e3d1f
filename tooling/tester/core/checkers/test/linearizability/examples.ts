/** Example histories of a register. */
import { keyword, type Operation } from "@gossip-glomers/trace";
import { historyOf } from "../script-lines.ts";

export const VALID_REGISTER = `
  0 invoke write [7 1]
  1 invoke read  [7 nil]
  1 ok     read  [7 1]
  0 ok     write [7 1]
  1 invoke cas   [7 [1 2]]
  1 ok     cas   [7 [1 2]]
  0 invoke read  [7 nil]
  0 ok     read  [7 2]`;

const VALUES = Array.from({ length: 12 }, (_, value) => value);

/**
 * An invalid history that needs exponential time. Many writes, and a read of each value, all overlap.
 * Afterwards two reads return different values, although either write alone could have been the last.
 */
export const HOPELESS_SEARCH: readonly Operation[] = historyOf(
  [
    ...VALUES.flatMap((value) => [`${value} invoke write ${value}`, `${100 + value} invoke read nil`]),
    ...VALUES.flatMap((value) => [`${value} ok write ${value}`, `${100 + value} ok read ${value}`]),
    "0 invoke read nil",
    "0 ok     read 0",
    "0 invoke read nil",
    "0 ok     read 1",
  ].join("\n"),
);

/** Gives every failed operation the error with this name, in Maelstrom's format. */
export function withError(history: readonly Operation[], name: string): readonly Operation[] {
  return history.map((operation) =>
    operation.type === "fail" ? { ...operation, error: [keyword(name), null] } : operation,
  );
}
