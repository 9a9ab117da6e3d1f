/** Renders the verdict that opens a run's report. */
import { phrase } from "@gossip-glomers/diagnostics";
import type { RunResult } from "@gossip-glomers/engine";
import { formatSeconds, pluralize } from "../format.ts";
import { describeOperations } from "../summary/describe-run.ts";
import { countOperations } from "../summary/run-figures.ts";
import { findReason, listFindings, summarizeRun } from "../summary/run-summary.ts";
import { renderBeneathLead, renderBusyNote, renderVerdict } from "./findings.ts";
import { createStyle, DEFAULT_COLUMNS } from "./style.ts";

/** Renders only the verdict and its reason. */
export function renderRunVerdict(
  judged: RunResult,
  colours: boolean,
  columns: number = DEFAULT_COLUMNS,
): string {
  const style = createStyle(colours, columns);
  const findings = listFindings(judged);
  const summary = summarizeRun(judged);
  const verdict = renderVerdict(summary, describeRun(judged), findings, style);
  const { interrupted } = judged;
  if (interrupted === null) return [...renderBusyNote(summary.busy, style), verdict].join("\n");
  if (findings[0]?.kind === "interrupted") return verdict;
  return [verdict, renderBeneathLead(phrase("run-interrupted", { text: interrupted }), style)].join("\n");
}

/** Whether the run failed with a finding that explains why. Other reports are already short. */
export function hasBriefReport(judged: RunResult): boolean {
  const reason = findReason(judged);
  return reason !== undefined && reason.kind !== "interrupted";
}

/** Returns a summary such as `echo on 1 node: all 50 operations succeeded in 10.0 s`. */
export function describeRun({
  header,
  run,
  valid,
  results,
  duration,
  figuresEnd = duration,
}: RunResult): string {
  const clock = header.clock === "virtual" ? " of virtual time" : "";
  const cluster = `${header.workload} on ${pluralize(header.nodes.length, "node")}`;
  const operations = describeOperations(countOperations(results, run.history), valid);
  return `${cluster}: ${operations} in ${formatSeconds(figuresEnd)}${clock}`;
}
