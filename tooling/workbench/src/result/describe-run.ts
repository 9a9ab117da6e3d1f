/** Turns a run into a test of a command's result. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import type { RunOutcome } from "@gossip-glomers/engine";
import { listRunFindings, type ResultVerdict, type TestResult } from "@gossip-glomers/report/terminal";
import { exitCode, exitCodeForOutcome } from "../cli/exit-code.ts";
import { displayPath } from "../files.ts";
import { PAGE_FILE } from "../page/write-page.ts";
import type { CompletedRun } from "../run/run-case.ts";
import { createLocationResolver } from "./locate.ts";

/** @param folder - null for a run that was not stored */
export function describeRun(
  { options, seed, outcome, again }: CompletedRun,
  folder: string | null,
  directory: string,
): TestResult {
  const hasPage = folder !== null && existsSync(join(folder, PAGE_FILE));
  return {
    name: `${options.workload}, seed ${seed}`,
    verdict: findVerdict(outcome),
    findings: listRunFindings(outcome, createLocationResolver(options.subject.file, directory)),
    page: hasPage ? displayPath(join(folder, PAGE_FILE), directory) : null,
    store: folder === null ? null : displayPath(folder, directory),
    again,
  };
}

function findVerdict(outcome: RunOutcome): ResultVerdict {
  const code = exitCodeForOutcome(outcome);
  if (code === exitCode.valid) return "passed";
  return code === exitCode.unknown ? "unknown" : "failed";
}
