/** The parts of the CLI that the tests of other packages call directly. */

export { PARTS } from "@gossip-glomers/challenges";
export { resolveSubject } from "@gossip-glomers/programs/resolve-subject";
export type { ResolvedSubject } from "@gossip-glomers/programs/resolved-subject";
export { getTemplate, type TemplateName } from "@gossip-glomers/programs/templates";
export type { RunSummary } from "@gossip-glomers/report";
export type { CommandResult } from "@gossip-glomers/report/terminal";
export { withExperiments } from "@gossip-glomers/runner/explain/experiments";
export { runTest } from "@gossip-glomers/runner/explain/run-and-explain";
export type { PartTask } from "@gossip-glomers/runner/parts/task";
export { findFailureCause, listNotableWarnings } from "@gossip-glomers/runner/run/cause";
export type { CompletedRun } from "@gossip-glomers/runner/run/run-test";
export { createBuiltInTest } from "@gossip-glomers/runner/run/test";
export { readStoredSummary } from "@gossip-glomers/runner/store/page-file";
export { Swarm } from "@gossip-glomers/runner/sweep/swarm";
export {
  OPT_IN_FAULTS,
  SWEEP_FAULTS,
  type SweepFault,
  type SweepRange,
} from "@gossip-glomers/runner/sweep/sweep-range";
export { layOutNode } from "../../bench/node-project.ts";
export { plantBug, RAFT_BUGS } from "../../bench/raft-bugs.ts";
export { findTemplateLanguage } from "../../src/challenges/assign/folder-node.ts";
export { runPart } from "../../src/challenges/run/run-part.ts";
export { planProject } from "../../src/new/project.ts";
export { createStoreServer } from "../../src/serve/server.ts";
export { exitCode } from "../../src/terminal/exit-code.ts";
export { Interruption } from "../../src/terminal/interruption.ts";
