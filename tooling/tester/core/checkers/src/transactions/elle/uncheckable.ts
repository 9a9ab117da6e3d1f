/**
 * A history is uncheckable if we cannot infer a transaction order from it. Maelstrom's checker throws on such
 * a history, and the workload's verdict is `unknown` (MAELSTROM.md 17.1).
 */
import type { Datum, Operation } from "@gossip-glomers/trace";

/** Why a history cannot be checked. */
export type UncheckableReason = {
  /** The completions that show the problem. */
  readonly operations: readonly Operation[];
} & (
  | { readonly kind: "unknown-consistency-model"; readonly models: readonly string[] }
  /** A list contains an element that no transaction appended. */
  | { readonly kind: "phantom-element"; readonly key: Datum; readonly value: Datum }
  /** Clients appended or wrote the same value to one key twice. */
  | { readonly kind: "duplicate-append" | "duplicate-write"; readonly key: Datum; readonly value: Datum }
  /** A read should have returned a list, but returned another type of value. */
  | { readonly kind: "read-is-no-list"; readonly key: Datum; readonly value: Datum }
  /** Two keys have different types, such as `1` and `"1"`. */
  | { readonly kind: "mixed-keys"; readonly keys: readonly [Datum, Datum] }
);

/** Ends an analysis early. The checker catches it, and returns `unknown` with the reason. */
export class UncheckableHistory extends Error {
  readonly reason: UncheckableReason;

  constructor(reason: UncheckableReason) {
    super(reason.kind);
    this.reason = reason;
  }
}
