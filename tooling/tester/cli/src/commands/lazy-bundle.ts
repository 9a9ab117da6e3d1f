/**
 * The code that a plain `glomers check` does not need. It is imported dynamically through this one module,
 * so that the bundler makes one chunk of it: many small chunks would slow down every other command.
 */

export { writePage } from "@gossip-glomers/runner/store/write-page";
export { serveWatchRounds } from "../watch/serve-rounds.ts";
export { challenges } from "./challenges.ts";
export { clean } from "./clean.ts";
export { debug } from "./debug.ts";
export { demo } from "./demo.ts";
export { doctor, maelstromDoctor } from "./doctor.ts";
export { explore } from "./explore.ts";
export { failures } from "./failures.ts";
export { maelstromChallenges } from "./maelstrom/challenges.ts";
export { maelstromTest } from "./maelstrom/test.ts";
export { create } from "./new.ts";
export { open } from "./open.ts";
export { part } from "./part.ts";
export { play } from "./play.ts";
export { serve } from "./serve.ts";
export { shrink } from "./shrink.ts";
export { sweep } from "./sweep.ts";
export { test } from "./test.ts";
export { workloads } from "./workloads.ts";
