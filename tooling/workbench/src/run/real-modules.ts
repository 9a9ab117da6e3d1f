import { escapeControls } from "@gossip-glomers/report/terminal";
import type { Test } from "./test.ts";

/** Returns the caveat for a failure of a server that ran with Node's real modules, or null for any other subject. */
export function warnOfRealModules({ subject }: Test): string | null {
  if (subject.kind !== "guest" || subject.realTimeNeed === undefined) return null;
  return (
    `${escapeControls(subject.realTimeNeed.reason)} So the nodes had real files instead of a simulated disk, and some ` +
    "calls may have followed the real clock. That may have caused this failure. To test in real time, run glomers test with --bin."
  );
}
