/** Renders the report of a run that stopped before it could be judged. */
import { wasStartCrowded } from "@gossip-glomers/challenges";
import { render } from "@gossip-glomers/diagnostics";
import type { MachineLoad, RunOutcome } from "@gossip-glomers/engine";
import { runOfEvents } from "@gossip-glomers/trace";
import { explainSlowStart } from "../summary/overload.ts";
import { renderSetupCode } from "./code.ts";
import { escapeControls } from "./escape.ts";
import { renderBusyNote } from "./findings.ts";
import { renderDate } from "./run-fields.ts";
import type { RunReportOptions } from "./run-report.ts";
import { createStyle } from "./style.ts";
import { joinParagraphs, wrapText } from "./text.ts";

interface CrashOptions extends Pick<RunReportOptions, "columns" | "code"> {
  readonly machineLoad: MachineLoad | null;
  /** Shows only as much of the node's stderr as fits on one screen. */
  readonly isBrief: boolean;
}

type Crash = Pick<
  Extract<RunOutcome, { kind: "crashed" }>,
  "reason" | "briefReason" | "events" | "isNodesFault" | "wallClockDay"
>;

const CROWDED_START =
  "No processor was idle while the nodes started. They may need more processors than this machine has, or a faster start.";

/** Renders why a run crashed before it could be judged. */
export function renderCrash(
  crash: Crash,
  { machineLoad, isBrief, code = null, columns }: CrashOptions,
): string {
  const { reason, briefReason = reason, events, isNodesFault } = crash;
  const style = createStyle(false, columns);
  const lines = escapeControls(`The test stopped: ${isBrief ? briefReason : reason}`).split("\n");
  const overload = explainSlowStart(isNodesFault === true ? null : machineLoad);
  const isCrowded = isNodesFault !== true && overload.length === 0 && wasStartCrowded(machineLoad);
  return joinParagraphs([
    renderBusyNote(render(overload), style),
    isCrowded ? wrapText(CROWDED_START, style.columns) : [],
    // Do not wrap indented lines, which quote node output.
    lines.flatMap((line) => (line.startsWith(" ") ? line : wrapText(line, style.columns))),
    code === null
      ? []
      : renderSetupCode(code, runOfEvents(events), style, isBrief ? { givenPaths: [] } : null),
    renderDate(crash, style.columns),
  ]);
}
