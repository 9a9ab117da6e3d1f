/** Describes how to draw one of the operations that demonstrate a failure. */
import type { Operation } from "@gossip-glomers/trace";
import type { Focus } from "./focus-kinds.ts";
import type { StepMarks } from "./steps.ts";

export interface WitnessOperation {
  /** The completion, or the invocation if there is no reply to show. */
  readonly operation: Operation;
  readonly focus?: Focus;
  /** Marks for the request's step. Pass null to omit that step when the reply's step makes it redundant. */
  readonly request?: StepMarks | null;
  readonly reply?: StepMarks;
}
