/**
 * Runs code and grades steps as the page does, for the tests of other packages. They must define
 * `LESSON_DEFINES` in their Vitest configuration.
 */

export { STARTERS_DIRECTORY } from "../scripts/sources.ts";
export { prepareRun } from "../src/editor/prepare-run.ts";
export { type GradingRun, gradeStep } from "../src/lessons/grading.ts";
export { getPart, getStep, STEPS } from "../src/lessons/steps.ts";
export { loadServer } from "../src/worker/load-module.ts";
export { NULL_OBSERVER } from "../src/worker/observe-node.ts";
export { createWorkspace } from "../src/workspace/workspace.ts";
export { type BrokenNode, listBrokenNodes } from "./course/broken-nodes.ts";
export { followGuide, followOutline } from "./course/hint-nodes.ts";
export { WRONG_SOLUTIONS } from "./expected-failures.ts";
export { runCode, type Simulate } from "./run-code.ts";
export { editSolution, runWorkspace } from "./run-in-node.ts";
