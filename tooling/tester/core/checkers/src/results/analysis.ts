import type { AvailabilityAnalysis } from "../availability/availability.ts";
import type { CounterAnalysis } from "../counter/counter.ts";
import type { EchoAnalysis } from "../echo/echo.ts";
import type { ExceptionsAnalysis } from "../exceptions/exceptions.ts";
import type { FinalPhaseAnalysis } from "../final-phase/final-phase.ts";
import type { KafkaAnalysis } from "../maelstrom/kafka.ts";
import type { LinearizabilityAnalysis } from "../maelstrom/lin-kv.ts";
import type { SpecificationAnalysis } from "../model/check-specification.ts";
import type { ModelError } from "../model/model-error.ts";
import type { MistakesAnalysis } from "../node-faults/mistakes.ts";
import type { NodeFaultsAnalysis } from "../node-faults/node-faults.ts";
import type { QueueAnalysis } from "../queue/delivery.ts";
import type { MalformedOperationError } from "../run/malformed-operation.ts";
import type { SetAnalysis } from "../set-full/set-full.ts";
import type { StatsAnalysis } from "../stats/stats.ts";
import type { TransactionAnalysis, UncheckableAnalysis } from "../transactions/check.ts";
import type { UniqueIdsAnalysis } from "../unique-ids/unique-ids.ts";

export type WorkloadAnalysis =
  | CounterAnalysis
  | EchoAnalysis
  | KafkaAnalysis
  | LinearizabilityAnalysis
  | QueueAnalysis
  | SetAnalysis
  | SpecificationAnalysis
  | TransactionAnalysis
  | UncheckableAnalysis
  | UniqueIdsAnalysis;

/**
 * Returned instead of a normal analysis if the history contains an operation that is invalid for the
 * workload.
 */
export interface MalformedAnalysis {
  readonly kind: "malformed-operation";
  readonly error: MalformedOperationError;
}

/** Returned instead of a normal analysis if the model or invariant has a bug. */
export interface ModelErrorAnalysis {
  readonly kind: "model-error";
  readonly error: ModelError;
}

export type AnyAnalysis =
  | WorkloadAnalysis
  | AvailabilityAnalysis
  | ExceptionsAnalysis
  | FinalPhaseAnalysis
  | MalformedAnalysis
  | MistakesAnalysis
  | ModelErrorAnalysis
  | NodeFaultsAnalysis
  | StatsAnalysis;
