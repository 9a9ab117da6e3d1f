/** Converts a history to the operations that models and invariants see. */
import { type Call, type Operation, pairCalls } from "@gossip-glomers/trace";
import { readErrorName } from "../run/error-name.ts";
import type { RecordedOperation } from "./model.ts";
import { toJson } from "./values.ts";

export interface RecordedCall extends Call {
  readonly recorded: RecordedOperation;
}

/** Returns the client operations in the order of their invocations. */
export function recordCalls(history: readonly Operation[]): readonly RecordedCall[] {
  return pairCalls(history).map(({ invocation, completion }) => {
    const type = completion === null || completion.type === "invoke" ? "info" : completion.type;
    const recorded: RecordedOperation = {
      f: invocation.f,
      input: toJson(invocation.value),
      output: completion?.type === "ok" ? toJson(completion.value) : undefined,
      type,
      error: completion === null ? undefined : readErrorName(completion),
      process: Number(invocation.process),
      invokedAt: invocation.index,
      completedAt: completion === null || type === "info" ? Number.POSITIVE_INFINITY : completion.index,
      isFinal: invocation.final === true,
    };
    return { invocation, completion, recorded: Object.freeze(recorded) };
  });
}
