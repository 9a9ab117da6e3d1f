import type { Operation } from "../operation.ts";
import { OperationFieldError } from "./errors.ts";

/**
 * Rejects a history if its lines look sequential but its timestamps show overlapping operations. This happens
 * when an exporter writes each completion directly after its invocation, call by call or client by client.
 * Checkers rely on line order, so they would assume real-time constraints that never existed.
 *
 * Jepsen's own timestamps can be slightly out of order, but then its lines show concurrency as well.
 *
 * @throws {OperationFieldError} at the first invocation that is earlier than the completion before it
 */
export function assertLineOrderMatchesTimes(history: readonly Operation[]): void {
  let previous: Operation | null = null;
  let firstInversion: number | null = null;
  for (const [position, op] of history.entries()) {
    if (op.process === "nemesis") continue;
    if (op.type === "invoke" && previous !== null) {
      const linesShowConcurrency = previous.type === "invoke";
      if (linesShowConcurrency) return;
      if (op.time < previous.time && op.process !== previous.process) firstInversion ??= position;
    }
    previous = op;
  }
  if (firstInversion === null) return;
  throw new OperationFieldError(
    "time",
    "by its :time, this operation started before the previous one ended",
    {
      position: firstInversion,
      advice: "sort the lines by :time, or remove :time if their order is right",
    },
  );
}
