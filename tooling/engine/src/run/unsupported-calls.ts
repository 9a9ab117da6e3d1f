/**
 * A program in virtual time gets an error for a call that only a real process can make, and may catch it. If its
 * run then fails, that error may be why, so the node is not judged.
 *
 * The exception is a probe with which a node has started well: libraries look for optional features as they load.
 */
import type { NodeFaultEvent, Run } from "@gossip-glomers/history";
import type { RealTimeNeed } from "../options/parsers.ts";

/** A refused call is recorded among the faults, but is no mistake of the node. */
export function isNodesFault({ fault }: NodeFaultEvent): boolean {
  return fault.fault !== "unsupported";
}

interface UnsupportedCall {
  readonly need: RealTimeNeed;
  /** The reason, with advice on a second line. */
  readonly explanation: string;
}

/** Returns why a failure of the setup or of the run proves nothing. Null if virtual time has refused nothing. */
export function findUnsupportedCall({ nodeFaults }: Run, failed: "setup" | "run"): UnsupportedCall | null {
  for (const { node, fault } of nodeFaults) {
    if (fault.fault !== "unsupported" || (fault.isProbe && failed === "run")) continue;
    const reason = `${node} ${fault.action}, which cannot work in virtual time.`;
    const explanation = `${reason} The ${failed} failed after that error.\n${fault.advice}`;
    return { need: { cause: "lack", reason }, explanation };
  }
  return null;
}
