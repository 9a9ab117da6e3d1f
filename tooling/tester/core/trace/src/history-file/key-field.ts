/**
 * Supports histories that name the register in a `:key` field. Checkers expect the key in the value, as
 * `[key value]`, and would otherwise merge all registers into one.
 */
import { type Datum, itemsOf } from "../datum.ts";
import { printEdn } from "../edn/print.ts";
import type { Operation, Process } from "../operation.ts";
import { OperationFieldError } from "./errors.ts";
import type { MutableOperation } from "./operation-datum.ts";

/** The `:key` of each client operation that has one, by its position in the history. */
export type KeyFields = ReadonlyMap<number, Datum>;

/** The functions of Knossos' registers and of Porcupine's key-value store. */
const REGISTER_FUNCTIONS: readonly string[] = ["read", "write", "cas", "get", "put", "append"];

/**
 * Moves the keys of a register history into its values. A completion may omit its invocation's key.
 *
 * @throws {OperationFieldError} if an invocation lacks a key, or if a set or counter has several
 */
export function applyKeyFields(history: readonly MutableOperation[], keys: KeyFields): void {
  if (keys.size === 0) return;
  const clientOps = history.filter(({ process }) => process !== "nemesis");
  if (clientOps.some(({ f }) => f === "add")) assertSingleKey(keys);
  // The micro-operations of transactions and logs have their own keys.
  if (!clientOps.every(({ f }) => REGISTER_FUNCTIONS.includes(f))) return;
  if ([...keys].every(([position, key]) => hasKeyInValue(history[position], key))) return;

  const invokedKeys = new Map<Process, Datum>();
  for (const [position, op] of history.entries()) {
    if (op.process === "nemesis") continue;
    const key = keys.get(position) ?? (op.type === "invoke" ? undefined : invokedKeys.get(op.process));
    if (key === undefined) {
      throw new OperationFieldError("key", "this operation has no :key, but others do", { position });
    }
    invokedKeys.set(op.process, key);
    op.value = [key, op.value];
  }
}

function assertSingleKey(keys: KeyFields): void {
  const [firstKey = null] = keys.values();
  for (const [position, key] of keys) {
    if (printEdn(key) === printEdn(firstKey)) continue;
    const advice = "check each key's operations in a file of their own";
    throw new OperationFieldError("key", "sets and counters by key are not supported", { position, advice });
  }
}

/**
 * Whether the operation's value is already `[key value]`. For a cas, we require `[key [from to]]`, because a
 * keyless `[from to]` is also a pair.
 */
function hasKeyInValue(op: Operation | undefined, key: Datum): boolean {
  const items = itemsOf(op?.value);
  if (items?.length !== 2 || printEdn(items[0] ?? null) !== printEdn(key)) return false;
  return op?.f !== "cas" || itemsOf(items[1]) !== null;
}
