/**
 * Some calls work only in a real process, and fail with an error in virtual time. The program may catch the
 * error and continue. If the run later fails, that error may be the cause, so we do not judge the node.
 *
 * Libraries also probe for optional features as they load. We ignore a failed probe if the node then started
 * successfully.
 */
import type { NodeFaultEvent, Run } from "@gossip-glomers/trace";
import type { RealTimeNeed } from "../options/real-time-need.ts";

/** Excludes unsupported calls, which are recorded as faults but are not the node's mistake. */
export function isNodesFault({ fault }: NodeFaultEvent): boolean {
  return fault.fault !== "unsupported";
}

interface UnsupportedCall {
  readonly need: RealTimeNeed;
  /** The reason, with advice on a second line. */
  readonly explanation: string;
}

/**
 * Looks for a possible cause of a failed setup or run: a call that virtual time does not support. Returns
 * null if there is none.
 */
export function findUnsupportedCall({ nodeFaults }: Run, failed: "setup" | "run"): UnsupportedCall | null {
  for (const { node, fault } of nodeFaults) {
    if (fault.fault !== "unsupported" || (fault.isProbe && failed === "run")) continue;
    const reason = `${node} ${fault.action}, which cannot work in virtual time.`;
    const explanation = `${reason} The ${failed} failed after that error.\n${fault.advice}`;
    return { need: { cause: "lack", reason }, explanation };
  }
  return null;
}
