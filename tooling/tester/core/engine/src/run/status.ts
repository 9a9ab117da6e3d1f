/** Decides how a run has ended. Exit codes, JSON, JUnit and the text of reports all derive from its status. */

import type { Validity } from "@gossip-glomers/checkers";
import { type DatumRecord, isRecord, type Run } from "@gossip-glomers/trace";
import { hasNodeExited } from "./suspension.ts";

/**
 * `crashed` means that the run could not finish, or that a node exited by itself. Maelstrom gives no verdict
 * in either case.
 */
export type Status = "valid" | "invalid" | "unknown" | "crashed";

export function decideStatus(valid: Validity, run: Run): Status {
  return hasNodeExited(run) ? "crashed" : toStatus(valid);
}

/** Reads the verdict from the content of results.edn. */
export function readValidity(results: DatumRecord): Validity {
  const valid = results["valid?"];
  return typeof valid === "boolean" ? valid : "unknown";
}

export function toStatus(valid: Validity): Exclude<Status, "crashed"> {
  if (valid === "unknown") return "unknown";
  return valid ? "valid" : "invalid";
}

type Outcome =
  { readonly kind: "crashed" } | { readonly kind: "judged"; readonly judged: { readonly status: Status } };

export function getStatus(outcome: Outcome): Status {
  return outcome.kind === "crashed" ? "crashed" : outcome.judged.status;
}

/** Whether a requested fault never fired. Such a run is never valid. */
export function hasUnfiredFault({ results }: { readonly results: DatumRecord }): boolean {
  return results.faults !== undefined;
}

/** A run whose status is `unknown` has neither failed nor passed. */
export function hasFailed(status: Status): boolean {
  return status === "invalid" || status === "crashed";
}

/** Whether a kind of operation succeeded only in the final phase, so that the main phase did not test it. */
export function isServedOnlyAtEnd({ results: { stats } }: { readonly results: DatumRecord }): boolean {
  return isRecord(stats) && stats["served-only-at-end?"] === true;
}
