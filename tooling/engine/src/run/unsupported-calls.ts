/**
 * A program in virtual time gets an error for a call that only a real process can make, and may catch it. If its
 * run then fails, that error may be why, so the node is not judged.
 *
 * The exception is a feature probe after which the node started successfully. Libraries look for optional
 * features as they load.
 */
import type { NodeFaultEvent, Run } from "@gossip-glomers/history";
import type { RealTimeNeed } from "../options/parsers.ts";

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
 * Finds a call that virtual time refused, and that may explain the failed setup or run. Returns null if there
 * is none.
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
