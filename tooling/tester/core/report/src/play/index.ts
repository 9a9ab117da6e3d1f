/**
 * Builds the result of a run for the playground's page. The page's web worker and the server of
 * `glomers play --bin` both use this module. A *step* of the playground is one part of a challenge, such as
 * 3d.
 */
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
