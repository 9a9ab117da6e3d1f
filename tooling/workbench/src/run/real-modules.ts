import { getStatus, hasFailed } from "@gossip-glomers/engine";
import { escapeControls } from "@gossip-glomers/report/terminal";
import type { CompletedRun } from "./run-test.ts";

/** Returns a caveat if the run failed, and its server had Node's real modules. */
export function warnOfRealModules({ subject, outcome }: CompletedRun): string | null {
  if (subject.kind !== "guest" || subject.realTimeNeed === undefined) return null;
  if (!hasFailed(getStatus(outcome))) return null;
  return (
    `${escapeControls(subject.realTimeNeed.reason)} So the nodes had real files instead of a simulated disk, and some ` +
    "calls may have followed the real clock. That may have caused this failure. To test in real time, run glomers test with --bin."
  );
}
