/**
 * Decides how a run has ended. Exit codes, JSON, JUnit and the text of reports all derive from its status.
 */

import type { Validity } from "@gossip-glomers/checkers";
import { type DatumRecord, isRecord, keyword, type Run } from "@gossip-glomers/trace";
import { hasNodeExited } from "./suspension.ts";

/**
 * `crashed` means that the run could not finish, or that a node exited by itself. Maelstrom gives no verdict
 * in either case.
 */
export type Status = "valid" | "invalid" | "unknown" | "crashed";

/** Why the checkers' verdict does not count. */
export type NoVerdictReason =
  /** The user or a monitor stopped a live run. `text` completes the sentence "the run was …". */
  | { readonly kind: "interruption"; readonly text: string }
  /** The machine was suspended during the run (suspension.ts). */
  | { readonly kind: "suspension" }
  /** A stored run crashed, or was stopped before its end (stored/unfinished.ts). */
  | { readonly kind: "test crash" | "stopped early" }
  /** Maelstrom stored no results, so the test may have crashed. */
  | { readonly kind: "missing results" }
  /** The verdict depends on the registers' initial value, which the history does not record. */
  | { readonly kind: "initial value" };

export interface Conclusion {
  readonly valid: Validity;
  readonly status: Status;
  /** The content of results.edn. */
  readonly results: DatumRecord;
}

/** Accepts the checkers' verdict if `reason` is null. Otherwise, replaces the verdict with "unknown". */
export function concludeRun(
  run: Run,
  { valid, results }: Omit<Conclusion, "status">,
  reason: NoVerdictReason | null,
): Conclusion {
  if (reason === null) return { valid, status: decideStatus(valid, run), results };
  const status = reason.kind === "test crash" ? "crashed" : decideStatus("unknown", run);
  // Copy property descriptors, because a spread would evaluate the lazy `findings`.
  const fields: PropertyDescriptorMap = Object.getOwnPropertyDescriptors(results);
  // A suspension can make correct nodes look broken, so the findings would mislead.
  if (reason.kind === "suspension") delete fields.findings;
  // Remove the verdict before adding fields, so that it remains the last field of results.edn.
  delete fields["valid?"];
  const withheld = Object.defineProperties<Record<string, DatumRecord[string]>>({}, fields);
  if (reason.kind === "interruption") withheld.interrupted = reason.text;
  withheld["valid?"] = keyword("unknown");
  return { valid: "unknown", status, results: withheld };
}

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
