/** Builders of histories and traces, and example runs, for the tests of other packages. It is not built. */

export { COMMON_CHECKS, WORKLOAD_CHECKS } from "../src/anomalies/checks.ts";
export { corpusRuns, SAMPLE as CHECKER_CORPUS } from "./corpus-runs.ts";
export { COUNTER_EDITS, VALID_COUNTER } from "./counter/examples.ts";
export { echoRun } from "./echo/examples.ts";
export { exceptionally, MALFORMED } from "./exceptions/examples.ts";
export { generateSmallHistory, toOperations } from "./isolation/small-histories.ts";
export {
  editedLog,
  LAST_POLL,
  LOG_EDITS,
  MUTUAL_READS,
  PRECOMMITTED_READ,
  SHARED_LOG,
  SWAPPED_IN_TRANSACTION,
  SWAPPED_OFFSETS,
  UNRECORDED_POLLS_LOG,
  VALID_LOG,
} from "./kafka/examples.ts";
export { HOPELESS_SEARCH, VALID_REGISTER, withError } from "./linearizability/examples.ts";
export { randomFrom } from "./random-from.ts";
export { Script, sequentialHistory } from "./script.ts";
export { historyOf } from "./script-lines.ts";
export { SET_EDITS, VALID_SET } from "./set-full/examples.ts";
export {
  listAppendMutations,
  type Mutation,
  registerMutations,
  withRelatedPair,
} from "./transactions/examples.ts";
export { concurrent, fail, info, ok, serial, timed } from "./transactions/script.ts";
export { VIOLATIONS_THAT_ELLE_MISSES } from "./transactions/violation-examples.ts";
