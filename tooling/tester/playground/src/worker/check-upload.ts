/** Checks an uploaded run, as `glomers check` does. */
import { OptionError } from "@gossip-glomers/engine";
import {
  CODE_FILE,
  checkRun,
  NO_OVERRIDES,
  parseRunCode,
  printTrace,
  readShrunkRun,
  SHRUNK_FOLDER,
  toJudgedRun,
  UnknownWorkloadError,
  WRONG_WORKLOAD_ADVICE,
} from "@gossip-glomers/engine/stored";
import { buildPageData } from "@gossip-glomers/report";
import { createStoppedRun, type RunResponse } from "@gossip-glomers/report/play";
import { createMemoryFiles, StoreError } from "@gossip-glomers/trace";
import type { CheckRequest } from "./messages.ts";

export function checkUpload({ files, path, workload }: CheckRequest): RunResponse {
  const fileSystem = createMemoryFiles(files);
  const readCode = (folder: string) =>
    parseRunCode(new TextDecoder().decode(files.get(`${folder}/${CODE_FILE}`)));
  try {
    const judged = toJudgedRun(checkRun(path, { ...NO_OVERRIDES, workload }, fileSystem));
    return {
      kind: "finished",
      data: buildPageData(judged, {
        code: readCode(path),
        shrunk: readShrunkRun(path, fileSystem),
        shrunkCode: readCode(`${path}/${SHRUNK_FOLDER}`),
      }),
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
