/** Verifies the reports that other tests produce anyway, since a program in Go or Rust is slow to build and run. */

import { chooseDecoder } from "@gossip-glomers/diagnostics/testing/proofs";
import type { RunResult } from "@gossip-glomers/engine";
import * as codeStore from "@gossip-glomers/runner/explain/save-code";
import { afterEach, beforeEach, expect, vi } from "vitest";
import { verifyReport } from "./verify-report.ts";

/**
 * Fails a test if one of its commands reports a false claim. The commands must run in this process, and the
 * tests must not be concurrent.
 */
export function verifyPrintedReports(): void {
  beforeEach(() => {
    // `explainFailure` calls `saveCode` for every reported run, after adding source lines and experiment results.
    vi.spyOn(codeStore, "saveCode");
  });
  afterEach(() => {
    const runs = listReportedRuns();
    vi.mocked(codeStore.saveCode).mockRestore();
    for (const { run, findings, header } of runs) {
      const { problems } = verifyReport(run, findings, chooseDecoder(header.workload, run.events));
      expect([...new Set(problems)]).toEqual([]);
    }
  });
}

/** Returns the runs of the current test that will be verified. A run that could not be set up has no findings. */
export function listReportedRuns(): readonly RunResult[] {
  const { calls } = vi.mocked(codeStore.saveCode).mock;
  return calls.flatMap(([{ outcome }]) => (outcome.kind === "crashed" ? [] : [outcome.judged]));
}
