/**
 * Checks stored runs, ours and Maelstrom's, and history files. They may be on disk or dropped onto a page.
 *
 *     const checked = checkRun("store/latest", NO_OVERRIDES, disk);
 */

export { parseStoredFlag, readSettings } from "./check-config.ts";
export { checkRun } from "./check-run.ts";
export { type CheckSettings, NO_OVERRIDES } from "./check-settings.ts";
export { type CheckedRun, isAboutRun } from "./checked-run.ts";
export type { Difference } from "./compare-results.ts";
export { decodeFinding, encodeFinding } from "./finding-format.ts";
export { InapplicableOptionError } from "./inapplicable-options.ts";
export { printTrace, readJudgedRun, readShrunkRun, SHRUNK_FOLDER, toJudgedRun } from "./judged-run.ts";
export { type Latencies, summarizeLatencies } from "./latencies.ts";
export {
  hasFormerDefaults,
  type RecordedOptions,
  readRecordedOptions,
  readRelease,
  toRecordedOptions,
  toRecordedStartDate,
  updateRepeatCommand,
} from "./recorded-options.ts";
export { CODE_FILE, parseRunCode } from "./stored-code.ts";
export { toExperimentsFile } from "./stored-experiments.ts";
export { toFindingsFile } from "./stored-findings.ts";
export { type PassedPart, readPartId, readStoredPart, type StoredPart, toPartFile } from "./stored-part.ts";
export { describeCrash } from "./unfinished.ts";
export { UnknownWorkloadError, WRONG_WORKLOAD_ADVICE } from "./workload-errors.ts";
