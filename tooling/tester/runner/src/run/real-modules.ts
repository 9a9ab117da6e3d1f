/**
 * A server normally imports simulated versions of Node's modules, such as `node:fs`. If those lack a feature,
 * it falls back to the real modules. This file describes how that may have affected the run.
 */
import { getStatus, hasFailed } from "@gossip-glomers/engine";
import { escapeControls } from "@gossip-glomers/report/terminal";
import type { CompletedRun } from "./run-test.ts";

export const REAL_TIME_ADVICE = "To test in real time, run glomers test with --bin.";

/** The kind under which results list a caveat. */
export const REAL_MODULES_KIND = "real-modules";

/** Returns a caveat if the real modules may have caused the run's failure. */
export function describeRealModulesCaveat({ subject, outcome }: CompletedRun): string | null {
  if (subject.kind !== "module" || subject.realTimeNeed === undefined) return null;
  if (!hasFailed(getStatus(outcome))) return null;
  const reason = escapeControls(subject.realTimeNeed.reason);
  return `${reason} So the nodes had real files instead of a simulated disk, and some calls may have followed the real clock. That may have caused this failure. ${REAL_TIME_ADVICE}`;
}

/** Whether `withholdVerdictAfterRealIo` withdrew the run's verdict. It then has no failure to shrink. */
export function isVerdictWithheld({ subject, outcome }: CompletedRun): boolean {
  if (subject.kind !== "module" || !subject.runtime.mayHideRealIo) return false;
  return outcome.kind === "crashed" && outcome.realTimeNeed?.cause === "lack";
}
