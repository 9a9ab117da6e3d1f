/** Converts a run to its `Result`, the plain data behind `--json` and `--junit`. */

import { existsSync } from "node:fs";
import { join } from "node:path";
import type { Metrics } from "@gossip-glomers/challenges";
import { getStatus } from "@gossip-glomers/engine";
import { displayPath } from "@gossip-glomers/host/files/display-path";
import { summarizeFigures, summarizeRun } from "@gossip-glomers/report";
import {
  describeMessage,
  listRunFindings,
  type ShrunkRun,
  type TestResult,
} from "@gossip-glomers/report/terminal";
import { describeRealModulesCaveat, REAL_MODULES_KIND } from "../run/real-modules.ts";
import type { CompletedRun } from "../run/run-test.ts";
import { readRecordedCode } from "../store/code-file.ts";
import { PAGE_FILE } from "../store/page-file.ts";
import { createLocationResolver } from "./locate.ts";
import { type Result, toTestResult } from "./result.ts";

/**
 * @param folder - null for a run that was not stored
 * @param shrunk - replaces the first finding, as in the terminal
 */
export function describeRun(
  run: CompletedRun,
  folder: string | null,
  directory: string,
  shrunk: ShrunkRun | null = null,
): Result {
  const { options, outcome, again } = run;
  const hasPage = folder !== null && existsSync(join(folder, PAGE_FILE));
  const code = folder === null ? null : readRecordedCode(folder);
  const resolve = createLocationResolver(options.subject.file, directory);
  const findings = [...listRunFindings(outcome, resolve, code, shrunk)];
  const caveat = describeRealModulesCaveat(run);
  if (caveat !== null) findings.push({ ...describeMessage(REAL_MODULES_KIND, caveat), severity: "warning" });
  const busy = outcome.kind === "judged" ? summarizeRun(outcome.judged).busy : undefined;
  return {
    status: getStatus(outcome),
    findings,
    ...(busy !== undefined && { busy }),
    page: hasPage ? displayPath(join(folder, PAGE_FILE), directory) : null,
    store: folder === null ? null : displayPath(folder, directory),
    again,
  };
}

/** Describes a run that is a test by itself, and not a part of a challenge. */
export function describeTest(
  name: string,
  run: CompletedRun,
  folder: string | null,
  directory: string,
  shrunk: ShrunkRun | null = null,
): TestResult {
  const { outcome } = run;
  const metrics: Metrics = outcome.kind === "judged" ? summarizeFigures(outcome.judged).measures : new Map();
  return toTestResult(name, describeRun(run, folder, directory, shrunk), metrics);
}
