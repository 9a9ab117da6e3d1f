/** Prints the report of a stored run, and writes its HTML page. */

import { renderCrashedRun, renderRunReport } from "@gossip-glomers/report/terminal";
import type { Context } from "../cli/context.ts";
import { readCodeFile } from "../code/code-file.ts";
import { debugCommandFor } from "../debug/blame.ts";
import { displayPath } from "../files.ts";
import { writePage } from "../page/write-page.ts";
import type { CompletedRun } from "./run-case.ts";

export function printRun(
  { outcome, again, machineLoad }: CompletedRun,
  folder: string,
  { output, directory }: Pick<Context, "output" | "directory">,
  timeNote: string | null = null,
): void {
  const store = displayPath(folder, directory);
  const code = readCodeFile(folder);
  const { colours, columns } = output;
  if (outcome.kind === "crashed") {
    output.printError(renderCrashedRun(outcome, { store, again, machineLoad, code, columns }));
    return;
  }
  const page = writePage(folder, outcome.judged);
  const debugCommand = debugCommandFor(store, outcome.judged);
  output.print(
    renderRunReport(outcome.judged, { store, colours, columns, page, debugCommand, code, timeNote }),
  );
}
