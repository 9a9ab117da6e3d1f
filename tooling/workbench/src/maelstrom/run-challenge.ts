/** Runs one challenge on Maelstrom, and grades it by Maelstrom's verdict and figures. */

import { mkdirSync } from "node:fs";
import { join } from "node:path";
import {
  type Challenge,
  collectMetrics,
  decide,
  type Evidence,
  examineLoad,
  excuseStart,
  type MachineLoad,
  PROBLEMS_BY_STATUS,
  toStatus,
} from "@gossip-glomers/engine";
import { readSettings } from "@gossip-glomers/engine/stored";
import { LaunchError } from "@gossip-glomers/maelstrom";
import { describeNarrowPass } from "@gossip-glomers/report/terminal";
import { getTestArguments, listNodes } from "../challenges/challenge-options.ts";
import { type ChallengeResult, createErrorResult, EMPTY_REPORT } from "../challenges/challenge-result.ts";
import type { Overlap } from "../challenges/run/execute-plan.ts";
import type { ProgressListener } from "../challenges/run/row-progress.ts";
import { addWarning } from "../challenges/run/warnings.ts";
import type { Context } from "../cli/context.ts";
import { displayPath } from "../files.ts";
import { listRunWarnings, type Recheck, recheck, renderRecheck } from "./recheck.ts";
import { getHostEnvironment, requireMaelstrom } from "./requirements.ts";
import { type MaelstromResult, runMaelstrom } from "./run-maelstrom.ts";
import { readMaelstromVerdict, renderMaelstromVerdict } from "./verdict.ts";

export interface MaelstromTask {
  readonly row: Challenge;
  /** The program's canonical path. */
  readonly file: string;
  readonly args: readonly string[];
}

/** @param root - the absolute path of the folder that gets a subfolder for each challenge */
export async function runChallengeOnMaelstrom(
  { row, file, args }: MaelstromTask,
  root: string,
  context: Context,
  onProgress: ProgressListener,
  overlapsWith: Overlap,
): Promise<ChallengeResult> {
  const folder = join(root, row.id);
  mkdirSync(folder, { recursive: true });
  const outputFile = join(folder, "output.log");
  try {
    const result = await runMaelstrom({
      installation: await requireMaelstrom(getHostEnvironment(context)),
      line: { flags: [...getTestArguments(row), "--bin", file], rest: args },
      bin: file,
      directory: context.directory,
      // Each challenge has its own store, or parallel runs would overwrite each other's `latest` link.
      store: join(folder, "store"),
      outputFile,
      env: context.env,
      signal: context.interruption.signal,
      onLine: () => {},
      onProgress: (text) => onProgress({ text }),
    });
    const described = describeResult(row, result, outputFile, overlapsWith, context);
    if (described.kind === "decided") onProgress({ decision: described, text: "" });
    return described;
  } catch (error) {
    if (error instanceof LaunchError) return createErrorResult(error.message);
    throw error;
  }
}

function describeResult(
  row: Challenge,
  result: MaelstromResult,
  outputFile: string,
  overlapsWith: Overlap,
  { directory, interruption, output }: Context,
): ChallengeResult {
  const folder = result.folders.at(-1);
  const store = displayPath(folder ?? outputFile, directory);
  if (interruption.cause !== null) return { kind: "interrupted", store };

  const rechecked = folder === undefined ? null : recheck(folder, readSettings(getTestArguments(row)));
  const metrics =
    rechecked?.kind === "checked"
      ? collectMetrics(row, { ...rechecked.run, results: rechecked.run.stored ?? {} }, listNodes(row))
      : [];
  const status = toStatus(readMaelstromVerdict(result.exit) ?? "unknown");
  const hasOverlapped = overlapsWith === "other rows";
  const { machineLoad } = result;
  const problem = PROBLEMS_BY_STATUS[status];
  const load = problem === null || rechecked === null ? {} : examineFailure(rechecked, machineLoad);
  const verdict = decide(row, [
    { run: "official", status, problem, metrics, hasOverlapped, machineLoad, ...load },
  ]);
  const decided = { kind: "decided", verdict, falseStart: null } as const;
  const report = { ...EMPTY_REPORT, status, store };
  if (verdict.outcome === "passed") {
    // Even a passing run may have had a node that Maelstrom stopped reading, or partitions without effect.
    const notes = rechecked === null ? [] : listRunWarnings(rechecked);
    return { ...decided, report: addWarning({ ...report, notes }, describeNarrowPass(verdict.narrowPass)) };
  }
  const paragraphs = [renderMaelstromVerdict(result, rechecked, output.colours)];
  if (rechecked !== null)
    paragraphs.push(renderRecheck(rechecked, directory, { colours: output.colours, omitsGrade: true }));
  paragraphs.push(`Output   ${displayPath(outputFile, directory)}`);
  return { ...decided, report: { ...report, text: paragraphs.join("\n\n") } };
}

/** Load has no part in a failure that our checkers cannot see in the run, such as a missing gnuplot. */
function examineFailure(rechecked: Recheck, machineLoad: MachineLoad): Partial<Evidence> {
  if (rechecked.crash?.kind === "init-failed") return { excusingWait: excuseStart(machineLoad) };
  if (rechecked.crash !== null || rechecked.kind === "unchecked" || rechecked.run.valid === true) return {};
  return examineLoad(machineLoad, rechecked.run);
}
