/** Runs our checkers on a stored Maelstrom run, to add explanations that Maelstrom lacks. */

import { OptionError } from "@gossip-glomers/engine";
import {
  type CheckedRun,
  type CheckSettings,
  checkRun,
  isAboutRun,
  toJudgedRun,
} from "@gossip-glomers/engine/stored";
import { displayPath } from "@gossip-glomers/host/files/display-path";
import { readRunLog } from "@gossip-glomers/maelstrom";
import { renderCheck, renderStderr } from "@gossip-glomers/report/terminal";
import { buildDebugCommand } from "@gossip-glomers/runner/store/debug-command";
import { StoreError, type TestCrash } from "@gossip-glomers/trace";
import { disk, readNodeLogs } from "@gossip-glomers/trace/store";

export type Recheck = CheckedFolder | UncheckedFolder;

interface RunFolder {
  readonly folder: string;
  /** The crash that Maelstrom's log reports, if any. */
  readonly crash: TestCrash | null;
}

interface CheckedFolder extends RunFolder {
  readonly kind: "checked";
  readonly run: CheckedRun;
}

/** One of the run's files is corrupt. */
interface UncheckedFolder extends RunFolder {
  readonly kind: "unchecked";
  readonly reason: string;
}

/** @param settings - the options that Maelstrom was started with */
export function recheck(folder: string, settings: CheckSettings): Recheck {
  try {
    const run = checkRun(folder, settings, disk);
    return { kind: "checked", folder, run, crash: run.crash };
  } catch (error) {
    if (error instanceof StoreError || error instanceof OptionError)
      return createUncheckedFolder(folder, error.message);
    throw error;
  }
}

function createUncheckedFolder(folder: string, reason: string): UncheckedFolder {
  return { kind: "unchecked", folder, reason, crash: readRunLog(folder, disk)?.crash ?? null };
}

/** Lists the findings that matter even in a valid run: `warning: n1 sent nothing more after …`. */
export function listRunWarnings(rechecked: Recheck): readonly string[] {
  if (rechecked.kind === "unchecked") return [];
  return rechecked.run.findings.filter(isAboutRun).map(({ severity, summary }) => `${severity}: ${summary}`);
}

/**
 * Renders the report of `glomers check`. If the run is unreadable, shows the nodes' stderr instead, since it
 * may explain the problem.
 */
export function renderRecheck(
  rechecked: Recheck,
  directory: string,
  options: { readonly colours: boolean; readonly omitsGrade?: boolean },
): string {
  const name = displayPath(rechecked.folder, directory);
  if (rechecked.kind === "unchecked") {
    const stderr = renderStderr(readNodeLogs(rechecked.folder));
    return [`${name}: ${rechecked.reason}`, ...stderr].join("\n\n");
  }
  const { run } = rechecked;
  const debugCommand = buildDebugCommand(name, toJudgedRun(run));
  return renderCheck({ name, run }, { ...options, debugCommand, lacksPage: true });
}
