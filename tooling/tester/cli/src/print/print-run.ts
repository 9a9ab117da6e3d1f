/** Prints the report of a stored run, and writes its HTML page. */

import { shellQuote } from "@gossip-glomers/engine";
import { displayPath } from "@gossip-glomers/host/files/display-path";
import {
  renderBriefReport,
  renderCrash,
  renderRunLocation,
  renderRunReport,
  type ShrunkRun,
  wrapText,
} from "@gossip-glomers/report/terminal";
import { getCliName } from "@gossip-glomers/runner/cli-name";
import { findLogs } from "@gossip-glomers/runner/run/find-logs";
import { describeRealModulesCaveat } from "@gossip-glomers/runner/run/real-modules";
import type { CompletedRun } from "@gossip-glomers/runner/run/run-test";
import { readRecordedCode } from "@gossip-glomers/runner/store/code-file";
import { buildDebugCommand } from "@gossip-glomers/runner/store/debug-command";
import { writePage } from "@gossip-glomers/runner/store/write-page";
import { getCommandColumns } from "../terminal/command-layout.ts";
import type { Context } from "../terminal/context.ts";

interface PrintOptions {
  /** Shows a failure on one screen. */
  readonly isBrief?: boolean;
  readonly timeNote?: string | null;
  readonly shrunk?: ShrunkRun | null;
}

/** Writes the run's HTML report, and prints its text report. */
export function printRun(
  run: CompletedRun,
  folder: string,
  { output, directory }: Pick<Context, "output" | "directory">,
  { isBrief = false, timeNote = null, shrunk = null }: PrintOptions = {},
): void {
  const { outcome, again, machineLoad } = run;
  const store = displayPath(folder, directory);
  const code = readRecordedCode(folder);
  const { colours, columns, rows } = output;
  const commandColumns = getCommandColumns(output);
  const caveat = describeRealModulesCaveat(run);
  if (caveat !== null) output.print(`${wrapText(caveat, columns).join("\n")}\n`);
  if (outcome.kind === "crashed") {
    const crash = renderCrash(outcome, { machineLoad, code, columns, isBrief });
    output.printError(`${crash}\n\n${renderRunLocation(store, again, "Again", commandColumns)}`);
    return;
  }
  const { judged } = outcome;
  const page = writePage(folder, judged);
  const debugCommand = buildDebugCommand(store, judged);
  const logs = findLogs(run, store);
  const options = { store, colours, columns, rows, commandColumns, page, logs, debugCommand, code, timeNote };
  const checkCommand = buildCheckCommand(store);
  output.print(
    isBrief
      ? renderBriefReport(judged, { ...options, checkCommand, shrunk })
      : renderRunReport(judged, options),
  );
}

/** Returns the command that prints the full report of a stored run. */
export function buildCheckCommand(store: string): string {
  return `${getCliName()} check ${shellQuote(store)}`;
}
