/** Checks an uploaded run, as `glomers check` does. */
import { OptionError } from "@gossip-glomers/engine";
import {
  CODE_FILE,
  checkRun,
  NO_OVERRIDES,
  parseRunCode,
  printTrace,
  toJudgedRun,
  UnknownWorkloadError,
  WRONG_WORKLOAD_ADVICE,
} from "@gossip-glomers/engine/stored";
import { buildPageData, withRecording } from "@gossip-glomers/report";
import { createStoppedRun, type RunResponse } from "@gossip-glomers/report/play";
import { createMemoryFiles, StoreError } from "@gossip-glomers/trace";
import type { CheckRequest } from "./messages.ts";

export function checkUpload({ files, path, workload }: CheckRequest): RunResponse {
  try {
    const checked = checkRun(path, { ...NO_OVERRIDES, workload }, createMemoryFiles(files));
    const judged = toJudgedRun(checked);
    const page = buildPageData(judged);
    const code = parseRunCode(new TextDecoder().decode(files.get(`${path}/${CODE_FILE}`)));
    return {
      kind: "finished",
      data:
        code === null ? page : { ...page, code, findings: withRecording(page.findings, code, judged.run) },
      trace: printTrace(judged),
      stepLines: {},
      limits: [],
      error: null,
      blame: null,
    };
  } catch (error) {
    if (!(error instanceof StoreError || error instanceof OptionError)) throw error;
    return createStoppedRun("These files cannot be checked.", describeFailure(error, path));
  }
}

/** The engine advises `-w`, but the page has a menu for the workload. */
const CHOOSE_WORKLOAD = "choose the workload above";

function describeFailure(error: StoreError | OptionError, path: string): string {
  if (error instanceof UnknownWorkloadError) return `${path}: the workload is unknown: ${CHOOSE_WORKLOAD}`;
  if (!(error instanceof StoreError)) return error.message;
  const advice = error.advice === WRONG_WORKLOAD_ADVICE ? CHOOSE_WORKLOAD : error.advice;
  return `${error.problem}; ${advice}`;
}
