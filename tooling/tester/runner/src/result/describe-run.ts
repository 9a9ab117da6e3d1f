/** Turns a run into its result. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { collectRunMetrics, type Metrics } from "@gossip-glomers/challenges";
import { getStatus, type RunOutcome } from "@gossip-glomers/engine";
import { displayPath } from "@gossip-glomers/host/files/display-path";
import {
  createStyle,
  describeMessage,
  listRunFindings,
  renderCode,
  renderSetupCode,
  type TestResult,
} from "@gossip-glomers/report/terminal";
import { type RunCode, runOfEvents } from "@gossip-glomers/trace";
import { REAL_MODULES_KIND, warnOfRealModules } from "../run/real-modules.ts";
import type { CompletedRun } from "../run/run-test.ts";
import { readCodeFile } from "../store/code-file.ts";
import { PAGE_FILE } from "../store/write-page.ts";
import { createLocationResolver } from "./locate.ts";
import { type Result, toTestResult } from "./result.ts";

/** @param folder - null for a run that was not stored */
export function describeRun(run: CompletedRun, folder: string | null, directory: string): Result {
  const { options, outcome, again } = run;
  const hasPage = folder !== null && existsSync(join(folder, PAGE_FILE));
  const code = folder === null ? null : readCodeFile(folder);
  const findings = [
    ...listRunFindings(outcome, createLocationResolver(options.subject.file, directory), code),
  ];
  const caveat = warnOfRealModules(run);
  if (caveat !== null) findings.push({ ...describeMessage(REAL_MODULES_KIND, caveat), severity: "warning" });
  const listing = code === null ? [] : listCodeLines(outcome, code);
  return {
    status: getStatus(outcome),
    findings: findings.map((finding, index) =>
      index === 0 ? { ...finding, quotes: [...finding.quotes, ...listing] } : finding,
    ),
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
): TestResult {
  const { outcome } = run;
  const metrics: Metrics = outcome.kind === "judged" ? collectRunMetrics(outcome.judged) : new Map();
  return toTestResult(name, describeRun(run, folder, directory), metrics);
}

function listCodeLines(outcome: RunOutcome, code: RunCode): readonly string[] {
  const style = { ...createStyle(false), omitsLegends: true };
  const paragraphs =
    outcome.kind === "crashed"
      ? renderSetupCode(code, runOfEvents(outcome.events), style)
      : renderCode(outcome.judged.findings[0], code, outcome.judged.run, style);
  return paragraphs.flatMap((paragraph) => paragraph.split("\n"));
}
