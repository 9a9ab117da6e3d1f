/** Renders findings and results for a terminal, as Markdown, and for programs. Node only. */
export { withExecutedLines } from "../code/cite-lines.ts";
export { describeExecution, describeFact } from "../code/describe-code.ts";
export {
  describeError,
  listRunFindings,
} from "../result/build-findings.ts";
export { describeMessage } from "../result/describe-message.ts";
export { renderAnnotations, renderJunit, renderResultJson } from "../result/render.ts";
export type {
  CommandResult,
  MovedRun,
  ReportedTest,
  ResolveLocation,
  ResultFinding,
  ResultProgram,
  ResultVerdict,
  TestResult,
} from "../result/result.ts";
export { describeShrunkRun } from "../summary/describe-run.ts";
export { renderBriefReport } from "./brief-report.ts";
export {
  type PartStatus,
  renderParts,
  renderResults,
  renderResultsMarkdown,
  renderStatusSuffix,
  resultsToJson,
} from "./challenge-table.ts";
export {
  describeCloseVerdict,
  describeMissedLimits,
  describeNarrowPass,
  explainMissedLimits,
} from "./challenge-verdict.ts";
export { checkErrorToJson, checkToJson } from "./check-json.ts";
export { renderCheck } from "./check-report.ts";
export { buildCheckRow, type CheckRow, renderCheckTable } from "./check-table.ts";
export { renderCode, renderSetupCode } from "./code.ts";
export { describeMixedRow } from "./conversation.ts";
export { renderCrash } from "./crash-report.ts";
export { describeMeasures } from "./describe-measures.ts";
export { hasFailed, renderDoctor, renderDoctorJson, type Section } from "./doctor.ts";
export { escapeControls, escapeControlsExceptColours, escapeWorkflowCommands, quoteLine } from "./escape.ts";
export {
  countFurtherCases,
  renderAlsoFound,
  renderBusyNote,
  renderEvidence,
  renderLead,
} from "./findings.ts";
export { escapeMarkdown, fenceMarkdown, inlineCodeMarkdown } from "./markdown.ts";
export {
  renderOverviewFigures,
  renderOverviewHeading,
  renderOverviewLegend,
  renderOverviewLine,
} from "./overview-table.ts";
export { type PartSummary, renderScreenSummary } from "./part-summary.ts";
export { describeDate, renderDate, renderRunLocation } from "./run-fields.ts";
export { renderRunDetails, renderRunReport } from "./run-report.ts";
export { hasBriefReport, renderRunVerdict } from "./run-verdict.ts";
export { renderScreen, renderScreenReminder, type ShrunkRun } from "./screen.ts";
export { renderStderr } from "./stderr.ts";
export { createStyle, DEFAULT_COLUMNS } from "./style.ts";
export { alignColumns, countRows, renderCommand, wrapText } from "./text.ts";
