/** The data of a run's page, and the code that builds it. This entry point also runs in a browser. */

export { isAboutValue } from "./code/blame.ts";
export { withRecording } from "./code/cite-lines.ts";
export { toFailure } from "./code/failure.ts";
export { describeMisuse } from "./code/interference.ts";
export { isThrowStatement } from "./code/marks.ts";
export { annotateExecutions, planRecording } from "./code/recording.ts";
export { findMarkedMisuse, listShownExecutions } from "./code/select-lines.ts";
export { pluralize } from "./format.ts";
export type { PageData } from "./page-data.ts";
export { buildPageData } from "./summary/build-page-data.ts";
export { summarizeFigures } from "./summary/run-figures.ts";
export {
  decideOutcome,
  findReason,
  type Headline,
  listBriefFindings,
  listFindings,
  type RunSummary,
  summarizeProgress,
  summarizeRun,
} from "./summary/run-summary.ts";
export { PAGE_HEAD_BYTES, readSummary } from "./summary/summary-element.ts";
export { describeCloseVerdict } from "./terminal/challenge-verdict.ts";
