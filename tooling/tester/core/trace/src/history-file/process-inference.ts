import { type Datum, itemsOf } from "../datum.ts";
import { printEdn } from "../edn/print.ts";
import type { Operation } from "../operation.ts";
import { OperationFieldError } from "./errors.ts";

/**
 * Assigns processes in a history that has no `:process` fields.
 *
 * A completion is paired with its invocation by function and value: `[[:r 1 [5]]]` completes `[[:r 1 nil]]`.
 * Each call gets a process of its own. We cannot know which calls shared a client, and an invented session
 * order could make a valid history invalid.
 */
export class ProcessInference {
  readonly #inFlight = new Map<number, Operation>();
  #callCount = 0;
  #hasSeenExplicitProcess = false;

  /** @throws {OperationFieldError} if a completion matches no invocation, or several */
  infer(op: Operation): number {
    if (this.#hasSeenExplicitProcess) throw mixedProcessesError();
    if (op.type === "invoke") {
      this.#inFlight.set(this.#callCount, op);
      return this.#callCount++;
    }
    const [match, otherMatch] = [...this.#inFlight].filter(
      ([, invocation]) => invocation.f === op.f && canComplete(invocation.value, op.value),
    );
    if (match === undefined) {
      const problem =
        this.#callCount === 0
          ? "this history starts with a completion, but invocations are required"
          : "this completion has no :process, and matches no invocation";
      throw new OperationFieldError("type", problem, {
        advice: "each completion needs an :invoke line at the point where its operation started",
      });
    }
    const [process, invocation] = match;
    if (otherMatch !== undefined) {
      const candidates = `operation ${invocation.index} or operation ${otherMatch[1].index}`;
      const problem = `this completion has no :process, and may complete ${candidates}`;
      throw new OperationFieldError("process", problem, { advice: "add :process to every operation" });
    }
    this.#inFlight.delete(process);
    return process;
  }

  /** @throws {OperationFieldError} if an earlier operation had no `:process` */
  recordExplicit({ process }: Operation): void {
    if (process === "nemesis") return;
    if (this.#callCount > 0) throw mixedProcessesError();
    this.#hasSeenExplicitProcess = true;
  }
}

function mixedProcessesError(): OperationFieldError {
  return new OperationFieldError("process", ":process should be given for every operation or for none");
}

/** Whether two values are equal, with nil as a wildcard for a result that is not known yet. */
function canComplete(invoked: Datum, completed: Datum): boolean {
  if (invoked === null || completed === null || invoked === completed) return true;
  const invokedItems = itemsOf(invoked);
  const completedItems = itemsOf(completed);
  if (invokedItems === null || completedItems === null) {
    return typeof invoked === "object" && printEdn(invoked) === printEdn(completed);
  }
  return (
    invokedItems.length === completedItems.length &&
    invokedItems.every((item, position) => canComplete(item, completedItems[position] ?? null))
  );
}
