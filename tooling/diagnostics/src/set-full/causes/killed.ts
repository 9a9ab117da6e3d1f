/** Recognises a node that was killed while the value was only in its memory. */
import type { TracePosition } from "../../evidence/journal.ts";
import type { ValueFlow } from "../../evidence/value-flow.ts";
import { allFaultSteps } from "../../steps/fault-steps.ts";
import { phrase } from "../../wording/phrase.ts";
import type { MissingValueCause } from "./missing-value-cause.ts";

/**
 * Returns undefined unless the node was killed between the two positions. The caller states before these claims
 * what the node had, and adds the site.
 */
export function explainKill(
  { run, journal }: ValueFlow,
  node: string,
  since: TracePosition,
  until: TracePosition,
): Omit<MissingValueCause, "site"> | undefined {
  const faults = allFaultSteps(run).filter((step) => step.node === node && step.at >= journal.timeAt(since));
  const kill = faults.find(({ role, at }) => role === "killed" && at <= journal.timeAt(until));
  if (kill === undefined) return undefined;
  const restart = faults.find(({ role, at }) => role === "restarted" && at >= kill.at);
  return {
    claims: [{ kind: "holder-killed", node, at: kill.at }],
    advice: phrase("advice-restart-empties-memory"),
    steps: [{ ...kill, isGuilty: true }, ...(restart === undefined ? [] : [restart])],
  };
}
