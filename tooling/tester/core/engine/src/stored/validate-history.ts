/**
 * Rejects histories that are malformed, or that need a model which we do not have. A checker would judge them
 * anyway, and its verdict would mean nothing.
 */
import { isAskedAgain, isSameDatum } from "@gossip-glomers/checkers";
import {
  type Datum,
  excerpt,
  isVector,
  itemsOf,
  type Operation,
  operationError,
  type Process,
  printEdn,
  wireJson,
} from "@gossip-glomers/trace";
import { OptionError } from "../options/option.ts";
import { isMaelstromWorkload, isTransactional } from "../workloads/registry.ts";
import type { Workload } from "../workloads/workload.ts";
import type { CheckSettings } from "./check-settings.ts";
import type { LoadedRun } from "./load-run.ts";
import { WRONG_WORKLOAD_ADVICE } from "./workload-errors.ts";

/** Why a history cannot be checked, and which operation and field are at fault. */
interface HistoryProblem {
  readonly position: number;
  readonly field: string;
  readonly message: string;
  /** How to fix the problem, if editing the reported line would not help. */
  readonly advice?: string;
}

/**
 * Runs the checks that do not depend on the workload. Call this before inferring the workload from the
 * history.
 *
 * @throws {StoreError} for the first malformed operation
 * @throws {OptionError} if a bare history is empty
 */
export function validateHistory(stored: LoadedRun, { workload }: CheckSettings): void {
  const { directory, origin, history } = stored;
  if (origin === "bare history" && history.length === 0)
    throw new OptionError(`${directory} contains no operations`);
  rejectIfProblem(stored, findStructuralProblem(history));
  const chosenName = typeof workload === "string" ? workload : workload?.name;
  const hasChosenModel = chosenName !== undefined && !isMaelstromWorkload(chosenName);
  if (origin !== "glomers" && !hasChosenModel) rejectIfProblem(stored, findMultiRegister(history));
}

/**
 * @throws {StoreError} for the first operation that does not fit the workload
 * @throws {OptionError} if the history lacks the final reads that Maelstrom's checker needs
 */
export function validateAgainstWorkload(
  stored: LoadedRun,
  workload: Workload,
  { maelstromCompat }: Pick<CheckSettings, "maelstromCompat">,
): void {
  // A built-in workload fits the runs that we made with it. A workload file may have changed since its run.
  const isKnownToFit = stored.trace?.header.workload === workload.name && isMaelstromWorkload(workload.name);
  if (!isKnownToFit) rejectIfProblem(stored, findWorkloadProblem(stored.history, workload));
  if (stored.origin === "bare history" && maelstromCompat) assertHasFinalReads(stored, workload.name);
}

function rejectIfProblem({ directory, files }: LoadedRun, problem: HistoryProblem | null): void {
  if (problem === null) return;
  throw operationError(directory, problem.position, problem.field, problem.message, files, problem.advice);
}

/**
 * Rejects a counter history that has reads but no final reads. Maelstrom's checker looks only at final reads.
 *
 * @throws {OptionError} saying what to change
 */
function assertHasFinalReads({ directory, history }: LoadedRun, workload: string): void {
  const hasReads = history.some(({ f, type }) => f === "read" && type === "ok");
  const isCounter = workload === "g-counter" || workload === "pn-counter";
  if (isCounter && hasReads && !history.some(({ final }) => final === true))
    throw new OptionError(
      `${directory}: ${workload} checks that the final reads return the sum of all adds, but no read is marked as final. ` +
        "Add :final? true to the reads that started after the last add, or leave out --maelstrom-compat.",
    );
}

/**
 * Checks what Jepsen guarantees (MAELSTROM.md section 9): indices ascend, and a client process has at most
 * one operation in flight. An invocation may lack its completion, because the run may have been stopped.
 */
export function findStructuralProblem(history: readonly Operation[]): HistoryProblem | null {
  // Set finished entries to null instead of deleting them. Repeated deletes and inserts make a `Map` rehash
  // often.
  const inFlight = new Map<Process, Operation | null>();
  let previousIndex = -1;
  let position = -1;
  for (const op of history) {
    const { index, process, type } = op;
    position++;
    if (index <= previousIndex) {
      return { position, field: "index", message: `index ${index} comes after index ${previousIndex}` };
    }
    previousIndex = index;
    if (process === "nemesis") continue;
    const invocation = inFlight.get(process) ?? null;
    if (type === "invoke") {
      if (invocation !== null) {
        return {
          position,
          field: "process",
          message: `process ${process} had not finished its previous operation`,
        };
      }
    } else if (invocation === null) {
      const message = history.some((other) => other.type === "invoke")
        ? `process ${process} completes an operation that it did not start`
        : "this history has only completions, but invocations are required";
      const advice = "each completion needs an :invoke line at the point where its operation started";
      return { position, field: "process", message, advice };
    } else if (op.f !== invocation.f && type === "ok") {
      const message = `process ${process} invoked ${quote(invocation.f)}, but completes ${quote(op.f)}`;
      return { position, field: "f", message };
    }
    inFlight.set(process, type === "invoke" ? op : null);
  }
  return null;
}

/**
 * Detects a Knossos multi-register history from its first transaction. Such a history resembles Elle's
 * `rw-register`, but may write the same value twice. Elle's checker cannot handle duplicate writes.
 */
export function findMultiRegister(history: readonly Operation[]): HistoryProblem | null {
  const position = history.findIndex(({ process }) => process !== "nemesis");
  const op = history[position];
  if (op?.f !== "txn") return null;
  const name = wireJson(itemsOf(itemsOf(op.value)?.[0])?.[0] ?? null);
  if (name !== "read" && name !== "write") return null;
  return {
    position,
    field: "value",
    message: "transactions of :read and :write are Knossos' multi-register model, not Elle's",
    advice: "use -w multi-register",
  };
}

/** Checks that the history's operations match the workload. */
export function findWorkloadProblem(
  history: readonly Operation[],
  workload: Workload,
): HistoryProblem | null {
  // Elle ignores a transaction's `f`. The checker validates the micro-operations.
  if (isTransactional(workload.name)) return null;
  const problem = findUnknownFunction(history, workload);
  if (problem !== null || workload.name !== "lin-kv") return problem;
  return findStrayKey(history) ?? findChangedArguments(history);
}

/**
 * Finds an operation that the workload does not define. Without this check, a checker would skip the
 * operation, or judge a lock's history as a register's.
 */
function findUnknownFunction(history: readonly Operation[], workload: Workload): HistoryProblem | null {
  const known = workload.functions;
  const position = history.findIndex(
    (op) => op.process !== "nemesis" && !isAskedAgain(op) && !known.includes(op.f),
  );
  const op = history[position];
  if (op === undefined) return null;
  const message = `clients of ${workload.name} do not ${op.f}, only ${known.join(", ")}`;
  return { position, field: "f", message, advice: WRONG_WORKLOAD_ADVICE };
}

/**
 * Finds a `[key value]` pair in a history whose operations mostly have no key. The checker would otherwise
 * expect keys everywhere, and blame the wrong operation.
 */
function findStrayKey(history: readonly Operation[]): HistoryProblem | null {
  let keyedCount = 0;
  let keylessCount = 0;
  for (const op of history) {
    if (hasKey(op)) keyedCount++;
    else if (op.process !== "nemesis") keylessCount++;
  }
  const op = keyedCount > 0 && keyedCount < keylessCount ? history.find(hasKey) : undefined;
  if (op === undefined) return null;
  const message = `this ${op.f} has the pair ${quoteValue(op.value)}, but most operations have a value without a key`;
  return { position: history.indexOf(op), field: "value", message };
}

/** Whether the value is `[key value]`. A cas without a key is a pair too: `[from to]`. */
export function hasKey({ process, f, value }: Operation): boolean {
  if (process === "nemesis" || !isVector(value) || value.length !== 2) return false;
  return f !== "cas" || isVector(value[1]);
}

/**
 * Finds a completion whose arguments differ from its invocation's. For a plain register, a write or cas keeps
 * its arguments, and a read keeps its key. A difference means that the history needs another model, such as a
 * register that returns versions.
 */
function findChangedArguments(history: readonly Operation[]): HistoryProblem | null {
  const invokedValues = new Map<Process, Datum>();
  let position = -1;
  for (const op of history) {
    position++;
    if (op.process === "nemesis") continue;
    if (op.type === "invoke") invokedValues.set(op.process, op.value);
    const invoked = op.type === "ok" ? (invokedValues.get(op.process) ?? null) : null;
    if (invoked === null || hasSameArguments(op, invoked)) continue;
    return {
      position,
      field: "value",
      message: `this ${op.f} was invoked with ${quoteValue(invoked)}, but completes with ${quoteValue(op.value)}`,
      advice:
        "a completion must repeat the arguments; for registers that return versions, write a model of them " +
        "and pass its file with -w",
    };
  }
  return null;
}

function hasSameArguments({ f, value }: Operation, invoked: Datum): boolean {
  if (f !== "read") return value === invoked || isSameDatum(value, invoked);
  const isKeyed = isVector(invoked) && isVector(value);
  return !isKeyed || isSameDatum(invoked[0] ?? null, value[0] ?? null);
}

function quote(f: string): string {
  return excerpt(`:${f}`);
}

function quoteValue(value: Datum): string {
  return excerpt(printEdn(value));
}
