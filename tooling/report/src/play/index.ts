/** What the playground and the server of `glomers play` share. */
export { evaluateLimits } from "./evaluate-limits.ts";
export { getOfficialLimits, listUnmeasuredLimits } from "./limits.ts";
export {
  createStoppedRun,
  type FinishedRun,
  type LimitResult,
  type LineNote,
  type RunResponse,
  type StoppedRun,
} from "./response.ts";
