/** Prints the report of a stored run, and writes its HTML page. */
import type { Context } from "../cli/context.ts";
import { displayed } from "../files.ts";
import { writePage } from "../page/write-page.ts";
import type { RunResult } from "../run/run-case.ts";
import { crashText, reportText } from "./report.ts";

export function printRun(
  { ending, again, machineLoad }: RunResult,
  folder: string,
  { output, directory }: Pick<Context, "output" | "directory">,
): void {
  const store = displayed(folder, directory);
  if (ending.kind === "crashed") {
    output.complain(crashText(ending.reason, store, again, machineLoad));
    return;
  }
  const page = writePage(folder, ending.judged);
  output.print(reportText(ending.judged, store, output.colours, output.columns, page));
}
