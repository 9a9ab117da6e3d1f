/** Runs one part on Maelstrom, and grades it by Maelstrom's verdict and figures. */

import { mkdirSync } from "node:fs";
import { join } from "node:path";
import {
  type Attempt,
  type Conditions,
  collectMetrics,
  DEFAULT_REAL_TIME_FACTS,
  decide,
  type Evidence,
  examineLoad,
  findWaitDuringStart,
  getFirstConditions,
  type Part,
  PROBLEMS_BY_STATUS,
  readFacts,
  type Settlement,
} from "@gossip-glomers/challenges";
import { type MachineLoad, toStatus } from "@gossip-glomers/engine";
import { readSettings } from "@gossip-glomers/engine/stored";
import { displayPath } from "@gossip-glomers/host/files/display-path";
import { LaunchError } from "@gossip-glomers/maelstrom";
import { describeNarrowPass } from "@gossip-glomers/report/terminal";
import { describeRepeatAlone, makeAttempts, type Repeat } from "@gossip-glomers/runner/parts/make-attempts";
import { getTestArguments, listNodes } from "@gossip-glomers/runner/parts/part-options";
import {
  createErrorResult,
  type DecidedPart,
  EMPTY_REPORT,
  type PartResult,
} from "../challenges/part-result.ts";
import type { PartSlot } from "../challenges/run/schedule-parts.ts";
import { describeShortfall, warnOfUnrepeatedFailures } from "../challenges/run/unrepeated-failures.ts";
import { addWarning } from "../challenges/run/warnings.ts";
import type { Context } from "../terminal/context.ts";
import { listRunWarnings, type Recheck, recheck, renderRecheck } from "./recheck.ts";
import { getHostEnvironment, requireMaelstrom } from "./requirements.ts";
import { type MaelstromResult, runMaelstrom } from "./run-maelstrom.ts";
import { readMaelstromVerdict, renderMaelstromVerdict } from "./verdict.ts";

export interface MaelstromTask {
  readonly part: Part;
  /** The program's canonical path. */
  readonly file: string;
  readonly args: readonly string[];
}

/** An attempt at the official test. */
interface MaelstromAttempt extends Attempt {
  readonly result: MaelstromResult;
  readonly rechecked: Recheck | null;
  readonly evidence: Evidence;
  /** The run's folder, as the user would write it. */
  readonly store: string;
}

/** @param root - the absolute path of the folder that gets a subfolder for each part */
export async function runPartOnMaelstrom(
  { part, file, args }: MaelstromTask,
  root: string,
  context: Context,
  { onProgress, overlapsWith, waitUntilAlone }: PartSlot,
): Promise<PartResult> {
  const { directory, interruption } = context;
  const folder = join(root, part.id);
  mkdirSync(folder, { recursive: true });
  const outputFile = join(folder, "output.log");

  async function attemptRun(conditions: Conditions): Promise<MaelstromAttempt> {
    const result = await runMaelstrom({
      installation: await requireMaelstrom(getHostEnvironment(context)),
      line: { flags: [...getTestArguments(part), "--bin", file], rest: args },
      bin: file,
      directory,
      // Each part has its own store, or parallel runs would overwrite each other's `latest` link.
      store: join(folder, "store"),
      outputFile,
      env: context.env,
      signal: interruption.signal,
      onLine: () => {},
      onProgress: (text) => onProgress({ text }),
    });
    const runFolder = result.folders.at(-1);
    const isComplete = runFolder !== undefined && interruption.cause === null;
    const rechecked = isComplete ? recheck(runFolder, readSettings(getTestArguments(part))) : null;
    const evidence = examineResult(part, result, rechecked);
    const real = { ...DEFAULT_REAL_TIME_FACTS, hasOverlapped: overlapsWith === "other parts" };
    const facts = { ...readFacts(part, evidence), real };
    return {
      conditions,
      facts,
      result,
      rechecked,
      evidence,
      store: displayPath(runFolder ?? outputFile, directory),
    };
  }

  async function repeatAlone({ cause, conditions, failed }: Repeat<MaelstromAttempt>) {
    onProgress({ notice: describeRepeatAlone("official", cause), text: "" });
    await waitUntilAlone();
    return interruption.cause === null ? attemptRun(conditions) : failed;
  }

  try {
    const first = await attemptRun(getFirstConditions("real"));
    const settlement = await makeAttempts(first, repeatAlone, interruption.signal);
    if (interruption.cause !== null) return { kind: "interrupted", store: settlement.counted.store };
    const decided = describeAttempt(part, settlement, outputFile, context);
    onProgress({ decision: decided, text: "" });
    return { ...decided, report: warnOfEarlierFailures(part, settlement).reduce(addWarning, decided.report) };
  } catch (error) {
    if (error instanceof LaunchError) return createErrorResult(error.message);
    throw error;
  }
}

function examineResult(
  part: Part,
  { exit, machineLoad }: MaelstromResult,
  rechecked: Recheck | null,
): Evidence {
  const metrics =
    rechecked?.kind === "checked" && !rechecked.run.isAborted
      ? collectMetrics(part, { ...rechecked.run, results: rechecked.run.stored ?? {} }, listNodes(part))
      : [];
  const status = toStatus(readMaelstromVerdict(exit) ?? "unknown");
  const problem = PROBLEMS_BY_STATUS[status];
  const load = problem === null || rechecked === null ? {} : examineFailure(rechecked, machineLoad);
  return { run: "official", status, problem, metrics, machineLoad, ...load };
}

function warnOfEarlierFailures(part: Part, { counted, replaced }: Settlement<MaelstromAttempt>) {
  const failures = replaced.map(({ failed, cause }) => ({
    ...describeShortfall(part, failed.evidence),
    run: failed.evidence.run,
    cause,
    save: () => failed.store,
  }));
  return warnOfUnrepeatedFailures(
    failures,
    counted.facts.hasFailed ? describeShortfall(part, counted.evidence) : null,
  );
}

function describeAttempt(
  part: Part,
  { counted: { result, rechecked, evidence, store }, environmentProblem }: Settlement<MaelstromAttempt>,
  outputFile: string,
  { directory, output }: Context,
): DecidedPart {
  const verdict = decide(part, [{ ...evidence, environmentProblem }]);
  const decided = { kind: "decided", verdict, falseStart: null } as const;
  const report = { ...EMPTY_REPORT, status: evidence.status, store };
  if (verdict.outcome === "passed") {
    // Even a passing run may need warnings: Maelstrom may have stopped reading a node, or the partitions may
    // have had no effect.
    const notes = rechecked === null ? [] : listRunWarnings(rechecked);
    return { ...decided, report: addWarning({ ...report, notes }, describeNarrowPass(verdict.narrowPass)) };
  }
  const paragraphs = [renderMaelstromVerdict(result, rechecked, output.colours)];
  if (rechecked !== null)
    paragraphs.push(renderRecheck(rechecked, directory, { colours: output.colours, omitsGrade: true }));
  paragraphs.push(`Output   ${displayPath(outputFile, directory)}`);
  return { ...decided, report: { ...report, text: paragraphs.join("\n\n") } };
}

/**
 * Checks whether CPU load could explain the failure. Ignores failures that our checkers cannot see in the
 * run, such as a missing gnuplot.
 */
function examineFailure(rechecked: Recheck, machineLoad: MachineLoad): Partial<Evidence> {
  if (rechecked.crash?.kind === "init-failed") return { cpuWait: findWaitDuringStart(machineLoad) };
  if (rechecked.crash !== null || rechecked.kind === "unchecked") return {};
  if (rechecked.run.isAborted || rechecked.run.valid === true) return {};
  return examineLoad(machineLoad, rechecked.run);
}
