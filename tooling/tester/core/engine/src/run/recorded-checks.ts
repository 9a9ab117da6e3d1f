/**
 * Reads the checker options from a trace's header. Live runs get their options the same way. `test` and
 * `check` therefore agree even if the trace fails to record an option.
 */
import type { TraceHeader } from "@gossip-glomers/trace";
import { isOperationLine } from "../script/notation.ts";
import type { Checks } from "./judge-run.ts";

export const DEFAULT_MODELS: readonly string[] = ["strict-serializable"];

/** An older trace lacks the options that were added since, so each has a default. */
export function readRecordedChecks({
  options,
  nodes = [],
}: Pick<TraceHeader, "options"> & Partial<TraceHeader>): Required<Checks> {
  const { availability, script, recovery, concurrency } = options;
  const models = options["consistency-models"];
  return {
    consistencyModels: Array.isArray(models) ? models.map(String) : DEFAULT_MODELS,
    availability: typeof availability === "number" || availability === "total" ? availability : null,
    maelstromCompat: options["maelstrom-compat"] === true,
    finalPhase: options["final-phase"] === true,
    concurrency: typeof concurrency === "number" ? concurrency : 1,
    nodeCount: nodes.length,
    recoverySeconds: typeof recovery === "number" ? recovery : 0,
    hasScriptedOperations: Array.isArray(script) && script.map(String).some(isOperationLine),
  };
}
