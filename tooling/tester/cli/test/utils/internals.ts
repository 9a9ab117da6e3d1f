/** The parts of the CLI that the tests of other packages call directly. */

export { layOutNode } from "../../bench/node-project.ts";
export { plantBug, RAFT_BUGS } from "../../bench/raft-bugs.ts";
export { findTemplateLanguage } from "../../src/challenges/assign/folder-node.ts";
export { runPart } from "../../src/challenges/run/run-part.ts";
export type { PartTask } from "../../src/challenges/run/task.ts";
export { exitCode } from "../../src/cli/exit-code.ts";
export { Interruption } from "../../src/cli/interruption.ts";
export { runTest } from "../../src/explain/run-and-explain.ts";
export { planProject, resolveLanguage } from "../../src/new/project.ts";
export type { TemplateName } from "../../src/new/template-names.ts";
export { resolveSubject } from "../../src/program/resolve-subject.ts";
export type { ResolvedSubject } from "../../src/program/resolved-subject.ts";
export { failureCause, notableWarnings } from "../../src/run/cause.ts";
export { withExperiments } from "../../src/run/experiments.ts";
export type { CompletedRun } from "../../src/run/run-test.ts";
export { createBuiltInTest } from "../../src/run/test.ts";
export {
  OPT_IN_FAULTS,
  SWEEP_FAULTS,
  Swarm,
  type SweepFault,
  type SweepRange,
} from "../../src/sweep/swarm.ts";
