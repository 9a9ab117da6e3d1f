/** The caveats of a run whose server fell back to Node's real modules. */
import { getStatus, hasFailed } from "@gossip-glomers/engine";
import { escapeControls } from "@gossip-glomers/report/terminal";
import { listFaultNames } from "./fault-options.ts";
import { type CompletedRun, REAL_TIME_ADVICE } from "./run-test.ts";
import type { Test } from "./test.ts";

/** The kind under which results list a caveat. */
export const REAL_MODULES_KIND = "real-modules";

/** Returns a caveat if the real modules may have caused the run's failure, or have weakened its pass. */
export function warnOfRealModules(run: CompletedRun): string | null {
  if (!hasFailed(getStatus(run.outcome))) return warnOfPowerLoss(run);
  return describeRealFiles(
    run,
    `some calls may have followed the real clock. That may have caused this failure. ${REAL_TIME_ADVICE}`,
  );
}

/** @param headlines - the warnings of a run that passed, by kind */
export function addPowerLossWarning(
  headlines: ReadonlyMap<string, string>,
  test: Test,
): ReadonlyMap<string, string> {
  const warning = warnOfPowerLoss(test);
  return warning === null ? headlines : new Map(headlines).set(REAL_MODULES_KIND, warning);
}

/** Whether `excuseRealIo` withdrew the run's verdict. It then has no failure to shrink. */
export function isExcused({ subject, outcome }: CompletedRun): boolean {
  if (subject.kind !== "guest" || !subject.runtime.mayHideRealIo) return false;
  return outcome.kind === "crashed" && outcome.realTimeNeed?.cause === "lack";
}

function warnOfPowerLoss(test: Test): string | null {
  if (!listFaultNames(test.options).includes("power-loss")) return null;
  return describeRealFiles(test, "a power loss tested no more than a kill: it lost no unsynced writes.");
}

function describeRealFiles({ subject }: Test, consequence: string): string | null {
  if (subject.kind !== "guest" || subject.realTimeNeed === undefined) return null;
  const reason = escapeControls(subject.realTimeNeed.reason);
  return `${reason} So the nodes had real files instead of a simulated disk, and ${consequence}`;
}
