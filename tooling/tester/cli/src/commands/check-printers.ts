/** The three output formats of `glomers check`: JSON, the full report of a single run, and a table of runs. */
import { existsSync } from "node:fs";
import { render } from "@gossip-glomers/diagnostics";
import { type CheckedRun, readRelease, readShrunkRun, toJudgedRun } from "@gossip-glomers/engine/stored";
import { decideOutcome, type RunSummary, summarizeRun } from "@gossip-glomers/report";
import {
  buildCheckRow,
  type CheckRow,
  checkErrorToJson,
  checkToJson,
  renderCheck,
  renderCheckTable,
} from "@gossip-glomers/report/terminal";
import { readRecordedCode } from "@gossip-glomers/runner/store/code-file";
import { buildDebugCommand } from "@gossip-glomers/runner/store/debug-command";
import { getPagePath, readStoredSummary } from "@gossip-glomers/runner/store/page-file";
import { printExactJson } from "@gossip-glomers/trace";
import { disk } from "@gossip-glomers/trace/store";
import manifest from "../../package.json" with { type: "json" };
import type { Output } from "../terminal/context.ts";

export interface InputError {
  /** The path, as the user would type it. */
  readonly name: string;
  readonly message: string;
}

export interface CheckPrinter {
  /** Renders the run immediately, because keeping its findings would keep its whole history in memory. */
  add(name: string, run: CheckedRun): void;
  /** Prints the remaining output, after the last run. */
  finish(errors: readonly InputError[], pageUrls: readonly string[]): void;
}

/** Prints an object for a single run, and an array otherwise. */
export function createJsonPrinter(
  output: Output,
  { isSingleRun }: { readonly isSingleRun: boolean },
): CheckPrinter {
  const texts: string[] = [];
  return {
    add(name, run) {
      const result = checkToJson(run, readShrunkRun(run.directory, disk));
      texts.push(printExactJson(isSingleRun ? result : { directory: name, ...result }));
    },
    finish(errors) {
      if (isSingleRun) {
        if (texts[0] !== undefined) output.print(texts[0]);
        return;
      }
      // Include the errors, or the array could list only valid runs although the command failed.
      for (const { name, message } of errors)
        texts.push(printExactJson({ directory: name, ...checkErrorToJson(message) }));
      output.print(`[${texts.join(",")}]`);
    },
  };
}

export function createSingleRunPrinter(
  output: Output,
  { writesPage }: { readonly writesPage: boolean },
): CheckPrinter {
  const { colours, columns } = output;
  return {
    add(name, run) {
      const debugCommand = buildDebugCommand(name, toJudgedRun(run));
      const code = readRecordedCode(run.directory);
      const shrunk = readShrunkRun(run.directory, disk);
      const lacksPage = !writesPage && !existsSync(getPagePath(run.directory));
      output.print(renderCheck({ name, run, shrunk }, { colours, columns, debugCommand, code, lacksPage }));
    },
    finish(_errors, pageUrls) {
      for (const url of pageUrls) output.print(url);
    },
  };
}

/** @param addNote - receives the assumptions that a check made, because a table row has no room for them */
export function createTablePrinter(
  output: Output,
  addNote: (name: string, note: string) => void,
): CheckPrinter {
  const { colours } = output;
  const rows: CheckRow[] = [];
  return {
    add(name, run) {
      rows.push(buildCheckRow({ name, run }, summarizeForTable(run), colours));
      for (const { headline, because = [] } of run.config.assumed)
        addNote(name, render([headline, ...because]));
    },
    finish(_errors, pageUrls) {
      if (rows.length > 0) output.print(renderCheckTable(rows, colours));
      for (const url of pageUrls) output.print(url);
    },
  };
}

/**
 * Explaining a run takes longer than checking it. So if this release stored the run, and the check has
 * reproduced its results, we reuse the summary in its page.
 */
function summarizeForTable(run: CheckedRun): RunSummary {
  const { directory, repeatsStoredResults } = run;
  const judged = toJudgedRun(run);
  const isUnchanged = repeatsStoredResults === true && readRelease(directory, disk) === manifest.version;
  const stored = isUnchanged ? readStoredSummary(directory) : null;
  if (stored?.outcome === decideOutcome(judged) && !stored.isRejudged) return stored;
  return summarizeRun(judged, readShrunkRun(directory, disk));
}
